package dev.natstoken.operator.attached;

import dev.natstoken.operator.desired.AuthorizationMap;
import dev.natstoken.operator.nats.foreign.ConfPath;
import dev.natstoken.operator.nats.foreign.ForeignConfig;
import dev.natstoken.operator.nats.foreign.Rival;
import dev.natstoken.operator.outcome.Problem;
import dev.natstoken.operator.outcome.Reason;
import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.api.model.Container;
import io.fabric8.kubernetes.api.model.PodSpec;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Collectors;

/**
 * Whether servers that somebody else runs will ask for our token, as far as their pod template and
 * the ConfigMap with their nats.conf show it. What cannot be seen from there, the proof shows.
 *
 * <ol>
 *   <li>The pods mount our ConfigMap.
 *   <li>nats.conf includes the file in it, outside of any block; a path is relative to the
 *       including file.
 *   <li>Nothing else decides who gets in: of two authorization blocks the last one counts, and
 *       nats-server says nothing of it; beside users of accounts it does not start.
 * </ol>
 */
public record AttachedConfiguration(
    String set,
    Optional<ServerCommand> server,
    List<MountedFile> files,
    Optional<MountedFile> main,
    Optional<ForeignConfig> config,
    String authorizationMap) {

  private static final String UNCHECKED =
      ", so the operator could not check for conflicting authentication settings";

  /**
   * The configuration of one set.
   *
   * @param authorizationMap name of our ConfigMap
   * @param configMaps reads one of this namespace
   */
  public static AttachedConfiguration of(
      StatefulSet set, String authorizationMap, Function<String, Optional<ConfigMap>> configMaps) {
    PodSpec pod = set.getSpec().getTemplate().getSpec();
    Optional<ServerCommand> server = ServerCommand.in(pod);
    List<Container> containers =
        server.map(s -> List.of(s.container())).orElse(pod.getContainers());
    MountedTexts texts = new MountedTexts(pod, containers, authorizationMap, configMaps);
    Optional<MountedFile> main =
        server
            .flatMap(ServerCommand::configFile)
            .flatMap(texts::at)
            .filter(file -> texts.text(file).isPresent());
    return new AttachedConfiguration(
        set.getMetadata().getName(),
        server,
        texts.files(),
        main,
        main.flatMap(texts::parse),
        authorizationMap);
  }

  /** Whether clients cannot come without TLS; empty if that may stand where nobody could read. */
  public Optional<Boolean> requiresTls() {
    boolean seen =
        config.map(ForeignConfig::requiresTls).orElse(false)
            || server.filter(ServerCommand::usesTls).isPresent();
    boolean readAll = config.filter(c -> c.missing().isEmpty()).isPresent();
    return seen || readAll ? Optional.of(seen) : Optional.empty();
  }

  /** What keeps the servers from being restarted. */
  public Optional<Problem> problem() {
    List<ConfPath> ours =
        files.stream().filter(f -> f.isIn(authorizationMap)).map(MountedFile::path).toList();
    if (ours.isEmpty()) {
      return refusal(
          "its pods do not mount ConfigMap "
              + authorizationMap
              + ". Mount the ConfigMap and include its file "
              + AuthorizationMap.FILE
              + " in nats.conf");
    }
    Optional<Problem> option =
        server
            .flatMap(ServerCommand::rival)
            .flatMap(
                o -> decidedBy("container " + server.get().container().getName(), "option -" + o));
    if (option.isPresent() || config.isEmpty()) {
      return option;
    } else if (ours.stream().noneMatch(config.get()::includes)) {
      return notIncluded(main.get(), ours.get(0));
    }
    return config.get().rival().flatMap(this::decidedBy);
  }

  /** What a person should know who relies on {@link #problem}. */
  public Optional<String> note() {
    if (config.isEmpty()) {
      return Optional.of(
          "the configuration of StatefulSet "
              + set
              + " could not be read ("
              + whyUnread()
              + ")"
              + UNCHECKED);
    }
    List<ConfPath> missing = config.get().missing();
    return missing.isEmpty()
        ? Optional.empty()
        : Optional.of(
            main.get().where()
                + " includes "
                + missing.stream()
                    .limit(3)
                    .map(ConfPath::toString)
                    .collect(Collectors.joining(", "))
                + (missing.size() > 3 ? " and others" : "")
                + " from outside the ConfigMaps that "
                + container()
                + " mounts"
                + UNCHECKED);
  }

  private String whyUnread() {
    if (server.isEmpty()) {
      return "the nats-server container cannot be identified: set the name of its client"
          + " port to nats";
    }
    Optional<ConfPath> path = server.get().configFile();
    if (path.isEmpty()) {
      return "the command line of " + container() + " has no -c or --config file";
    }
    return main.map(file ->
            file.where() + " is not a valid nats-server configuration, or is too large to parse")
        .orElse(path.get() + " is not in a ConfigMap that " + container() + " mounts");
  }

  private String container() {
    return "container " + server.get().container().getName();
  }

  private Optional<Problem> notIncluded(MountedFile main, ConfPath ours) {
    String path = main.path().folder().relative(ours);
    return refusal(
        main.where()
            + " does not include "
            + path
            + " at the top level. Add \"include "
            + path
            + "\" (with the official chart, use the value config.merge.zzz$include)");
  }

  private Optional<Problem> decidedBy(Rival rival) {
    String where =
        files.stream()
            .filter(f -> f.path().equals(rival.file()))
            .findFirst()
            .map(MountedFile::where)
            .orElseThrow();
    return decidedBy(where, rival.key());
  }

  private Optional<Problem> decidedBy(String where, String key) {
    return refusal(
        where
            + " already configures authentication with "
            + key
            + ", which would override or bypass the token. Remove that setting");
  }

  private Optional<Problem> refusal(String why) {
    return Optional.of(
        new Problem(
            Reason.ServerConfiguration, "StatefulSet " + set + " was not restarted: " + why));
  }
}
