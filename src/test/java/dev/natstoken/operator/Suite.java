package dev.natstoken.operator;

import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Selects the rows of parameterized tests. {@link FullSuite} selects whole tests. */
public final class Suite {

  private Suite() {}

  public static boolean isFull() {
    return Boolean.getBoolean("suite.full");
  }

  /** Returns all rows in the full suite, and otherwise every nth row, starting with the first. */
  public static <T> Stream<T> sample(int n, Stream<T> rows) {
    List<T> all = rows.toList();
    return IntStream.range(0, all.size()).filter(i -> isFull() || i % n == 0).mapToObj(all::get);
  }
}
