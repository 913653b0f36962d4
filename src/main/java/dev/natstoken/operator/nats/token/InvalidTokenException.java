package dev.natstoken.operator.nats.token;

/** A text that cannot be a token. The message says what is wrong and what to do, not the text. */
public final class InvalidTokenException extends RuntimeException {

  private static final long serialVersionUID = 1L;

  /** What is wrong with the text. */
  public enum Problem {
    EMPTY("the token is empty, which would disable authentication. Set a token"),
    TOO_LONG("the token is longer than 72 bytes, the bcrypt limit. Use a shorter token"),
    NOT_PRINTABLE(
        "the token contains a space, line break, quote, backslash or other character"
            + " that is not printable ASCII. Remove it; use printf instead of echo to"
            + " avoid a trailing line break"),
    LOOKS_LIKE_HASH("the token looks like a bcrypt hash. Use the plaintext token"),
    WEAK(
        "the token is weak: it needs at least 16 characters, 8 of them distinct."
            + " Generate one with openssl rand -hex 32");

    private final String sentence;

    Problem(String sentence) {
      this.sentence = sentence;
    }
  }

  private final Problem problem;

  InvalidTokenException(Problem problem) {
    super(problem.sentence);
    this.problem = problem;
  }

  public Problem problem() {
    return problem;
  }
}
