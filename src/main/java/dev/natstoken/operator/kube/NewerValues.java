package dev.natstoken.operator.kube;

import com.fasterxml.jackson.databind.DeserializationContext;
import com.fasterxml.jackson.databind.deser.DeserializationProblemHandler;
import dev.natstoken.operator.memory.BoundedMap;
import dev.natstoken.operator.outcome.Problem;
import java.io.IOException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Leaves out each value of an enum that this version does not know, and says so once. */
final class NewerValues extends DeserializationProblemHandler {

  private static final Logger log = LoggerFactory.getLogger(NewerValues.class);

  private final BoundedMap<String, Boolean> said = new BoundedMap<>();

  @Override
  public Object handleWeirdStringValue(
      DeserializationContext context, Class<?> type, String value, String failure)
      throws IOException {
    if (!type.isEnum()) {
      return super.handleWeirdStringValue(context, type, value, failure);
    }
    String sentence = type.getSimpleName() + " " + Problem.reported(value);
    if (said.get(sentence).isEmpty()) {
      said.put(sentence, true);
      log.warn(
          "Ignoring unknown value {}: the CRDs are newer than the operator. Upgrade"
              + " the operator",
          sentence);
    }
    return null;
  }
}
