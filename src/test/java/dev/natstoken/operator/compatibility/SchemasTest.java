package dev.natstoken.operator.compatibility;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SchemasTest {

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          maximum: 5                  | maximum: 6
          maxLength: 5                | {}
          minimum: 2                  | minimum: 1
          minItems: 1                 | {}
          enum: [a]                   | enum: [b, a]
          enum: [a]                   | {}
          type: string                | type: [string, integer]
          required: [a, b]            | required: [a]
          required: [a]               | {}
          pattern: a                  | {}
          {}                          | nullable: true
          additionalProperties: false | {}
          """)
  void relaxingPassesAndTighteningFails(String strict, String relaxed) {
    assertThat(isCompatible(strict, relaxed)).isTrue();
    assertThat(isCompatible(relaxed, strict)).isFalse();
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          default: 1                            | default: 2                            | false
          default: 1                            | {}                                    | false
          pattern: a                            | pattern: b                            | false
          type: string                          | type: integer                         | false
          x-kubernetes-list-type: set           | {}                                    | false
          description: a                        | description: b                        | true
          x-kubernetes-validations: [{rule: a}] | x-kubernetes-validations: [{rule: b}] | true
          """)
  void otherChangesHaveTheSameResultInBothDirections(String one, String other, boolean compatible) {
    assertThat(isCompatible(one, other)).isEqualTo(compatible);
    assertThat(isCompatible(other, one)).isEqualTo(compatible);
  }

  private static boolean isCompatible(String released, String current) {
    return Schemas.isCompatible(constraints(released), constraints(current));
  }

  private static String constraints(String schema) {
    return Schemas.fields("field", Documents.parse(schema).getFirst()).get("field");
  }
}
