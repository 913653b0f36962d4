package dev.natstoken.operator.kube;

import dev.natstoken.operator.desired.Labels;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.ObjectMeta;
import io.fabric8.kubernetes.api.model.OwnerReference;
import io.fabric8.kubernetes.api.model.OwnerReferenceBuilder;
import java.util.Comparator;
import java.util.Map;
import java.util.stream.Collectors;

/**
 * An object without its content: its name and age, whose it says it is, and the marks of the
 * operator. That is enough to tell whether it counts, and of a size that nobody chooses. Nothing
 * may be written by it but a deletion.
 */
final class Outline {

  /** No object that the API server sends has such a field. */
  private static final Map<String, Object> MARK = Map.of("outline", true);

  /** More than our marks are, each with its key and its value. */
  private static final int MOST_MARKS = 8;

  private static final int LONGEST_MARK = 128;

  private static final int MOST_OWNERS = 4;

  /** The API server looks at none of the texts of a reference. */
  private static final int LONGEST_NAME = 253;

  private Outline() {}

  static boolean is(HasMetadata object) {
    return MARK.equals(object.getMetadata().getAdditionalProperties());
  }

  @SuppressWarnings("unchecked")
  static <R extends HasMetadata> R of(R object) {
    try {
      R outline = (R) object.getClass().getConstructor().newInstance();
      outline.setMetadata(of(object.getMetadata()));
      return SharedEmpties.in(outline);
    } catch (ReflectiveOperationException e) {
      throw new IllegalStateException("failed to instantiate an empty object", e);
    }
  }

  private static ObjectMeta of(ObjectMeta all) {
    ObjectMeta few = new ObjectMeta();
    few.setNamespace(all.getNamespace());
    few.setName(all.getName());
    few.setUid(all.getUid());
    few.setResourceVersion(all.getResourceVersion());
    few.setGeneration(all.getGeneration());
    few.setCreationTimestamp(all.getCreationTimestamp());
    few.setDeletionTimestamp(all.getDeletionTimestamp());
    few.setLabels(marks(all.getLabels()));
    few.setAnnotations(marks(all.getAnnotations()));
    few.setOwnerReferences(
        all.getOwnerReferences().stream()
            .sorted(Comparator.comparing(r -> !Boolean.TRUE.equals(r.getController())))
            .limit(MOST_OWNERS)
            .map(Outline::of)
            .toList());
    few.setAdditionalProperties(MARK);
    return SharedEmpties.in(few);
  }

  private static Map<String, String> marks(Map<String, String> all) {
    return all == null
        ? Map.of()
        : all.entrySet().stream()
            .filter(e -> Labels.isOurs(e.getKey()))
            .filter(e -> e.getKey().length() + e.getValue().length() <= LONGEST_MARK)
            .limit(MOST_MARKS)
            .collect(Collectors.toMap(Map.Entry::getKey, Map.Entry::getValue));
  }

  private static OwnerReference of(OwnerReference all) {
    return new OwnerReferenceBuilder()
        .withApiVersion(cut(all.getApiVersion()))
        .withKind(cut(all.getKind()))
        .withName(cut(all.getName()))
        .withUid(cut(all.getUid()))
        .withController(all.getController())
        .build();
  }

  private static String cut(String text) {
    return text.length() <= LONGEST_NAME ? text : text.substring(0, LONGEST_NAME);
  }
}
