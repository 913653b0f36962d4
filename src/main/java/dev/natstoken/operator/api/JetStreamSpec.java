package dev.natstoken.operator.api;

import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.fabric8.generator.annotation.Pattern;
import io.fabric8.generator.annotation.Required;
import io.fabric8.generator.annotation.Size;
import io.fabric8.generator.annotation.ValidationRule;
import java.util.Optional;

/** What the servers store; JetStream runs where this is set. */
@JsonInclude(JsonInclude.Include.NON_NULL)
@JsonIgnoreProperties(ignoreUnknown = true)
@ValidationRule(
    value = "has(self.memoryStore) || has(self.fileStore)",
    message = "jetstream requires storage. Set memoryStore, fileStore or both")
@ValidationRule(
    value = "(has(self.domain) ? self.domain : '') == (has(oldSelf.domain) ? oldSelf.domain : '')",
    message =
        "jetstream.domain cannot change: it is part of the subjects that clients and"
            + " other servers use. Create a NatsTokenAuth with a different name, so that no"
            + " PVC is reused, and migrate the streams and clients")
public record JetStreamSpec(
    @JsonPropertyDescription("Storage for in-memory streams. Default: disabled.")
        MemoryStore memoryStore,
    @JsonPropertyDescription(
            "Storage for file-based streams, on one PersistentVolumeClaim (PVC) per server."
                + " Cannot be added or removed after creation. Default: disabled.")
        FileStore fileStore,
    @Size(max = 32)
        @Pattern("^[A-Za-z0-9][-_A-Za-z0-9]*$")
        @JsonPropertyDescription(
            "JetStream domain (domain), which distinguishes these servers from leaf nodes"
                + " that also run JetStream. Immutable. Default: none.")
        String domain,
    @Size(max = 7)
        @Pattern("^(always|[1-9][0-9]{0,5}[smh])$")
        @ValidationRule(
            value =
                "self == 'always' || !self.matches('"
                    + DurationText.PATTERN
                    + "') || (duration(self) >= duration('1s') && duration(self) <="
                    + " duration('1h'))",
            message = "jetstream.syncInterval must be always, or between 1s and 1h")
        @JsonPropertyDescription(
            "How often file-based streams are flushed to disk (sync_interval): 1s to 1h, or"
                + " always. Unflushed messages survive a server crash, but can be lost if the"
                + " nodes of most replicas fail at once. The value always flushes each message"
                + " before acknowledging it, which greatly reduces throughput. Default: 2m.")
        String syncInterval) {

  /** Streams in memory. */
  @JsonInclude(JsonInclude.Include.NON_NULL)
  @JsonIgnoreProperties(ignoreUnknown = true)
  public record MemoryStore(
      @Required
          @Size(max = 8)
          @Pattern(StorageSize.PATTERN)
          @ValidationRule(
              value =
                  "!self.matches('"
                      + StorageSize.PATTERN
                      + "') || (quantity(self).compareTo(quantity('1Mi')) >= 0 &&"
                      + " quantity(self).compareTo(quantity('1Ti')) <= 0)",
              message = "jetstream.memoryStore.maxSize must be between 1Mi and 1Ti")
          @JsonPropertyDescription(
              "Maximum memory for streams on each server (max_memory_store), from 1Mi to 1Ti."
                  + " Must be less than the memory limit in pod.resources, if set.")
          String maxSize) {}

  /** Streams on disk. */
  @JsonInclude(JsonInclude.Include.NON_NULL)
  @JsonIgnoreProperties(ignoreUnknown = true)
  @ValidationRule(
      value =
          "!has(self.maxSize) || !self.maxSize.matches('"
              + StorageSize.PATTERN
              + "') || !self.pvc.size.matches('"
              + StorageSize.PATTERN
              + "') || quantity(self.maxSize).compareTo(quantity(self.pvc.size)) <= 0",
      message =
          "jetstream.fileStore.maxSize must not exceed pvc.size. Decrease maxSize or"
              + " increase pvc.size")
  public record FileStore(
      @Size(max = 8)
          @Pattern(StorageSize.PATTERN)
          @ValidationRule(
              value =
                  "!self.matches('"
                      + StorageSize.PATTERN
                      + "') || quantity(self).compareTo(quantity('1Mi')) >= 0",
              message = "jetstream.fileStore.maxSize must be at least 1Mi")
          @JsonPropertyDescription(
              "Maximum disk space for streams on each server (max_file_store), from 1Mi to"
                  + " pvc.size. Default: 90% of the PVC size, which leaves space for file system and"
                  + " JetStream metadata.")
          String maxSize,
      @Required @JsonPropertyDescription("Settings for each server's PersistentVolumeClaim (PVC).")
          Claim pvc) {}

  /** The PersistentVolumeClaim of each server. */
  @JsonInclude(JsonInclude.Include.NON_NULL)
  @JsonIgnoreProperties(ignoreUnknown = true)
  @ValidationRule(
      value =
          "(has(self.storageClassName) ? self.storageClassName : '') =="
              + " (has(oldSelf.storageClassName) ? oldSelf.storageClassName : '')",
      message =
          "jetstream.fileStore.pvc.storageClassName cannot change: the storage class of a"
              + " PVC is immutable. Create a NatsTokenAuth with a different name, so that no PVC"
              + " is reused, and migrate the streams and clients")
  public record Claim(
      @Required
          @Size(max = 8)
          @Pattern(StorageSize.PATTERN)
          @ValidationRule(
              value =
                  "!self.matches('"
                      + StorageSize.PATTERN
                      + "') || (quantity(self).compareTo(quantity('16Mi')) >= 0 &&"
                      + " quantity(self).compareTo(quantity('64Ti')) <= 0)",
              message = "jetstream.fileStore.pvc.size must be between 16Mi and 64Ti")
          @JsonPropertyDescription(
              "Size of each PVC, from 16Mi to 64Ti. Can be increased if the storage class"
                  + " supports volume expansion. Cannot be decreased below status.claimSize.")
          String size,
      @Size(min = 1, max = 253)
          @Pattern("^[a-z0-9]([-a-z0-9.]*[a-z0-9])?$")
          @JsonPropertyDescription(
              "StorageClass of the PVCs. Immutable. Default: the cluster's default"
                  + " StorageClass.")
          String storageClassName,
      @JsonPropertyDescription(
              "Whether the PVCs and their data are kept (Retain) or deleted (Delete) when"
                  + " this resource is deleted. Default: Retain.")
          TokenSpec.DeletionPolicy deletionPolicy) {

    public boolean goesWithTheResource() {
      return deletionPolicy == TokenSpec.DeletionPolicy.Delete;
    }
  }

  public Optional<Claim> claim() {
    return Optional.ofNullable(fileStore).map(FileStore::pvc);
  }
}
