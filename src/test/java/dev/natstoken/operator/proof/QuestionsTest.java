package dev.natstoken.operator.proof;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Executor;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(value = 60, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
class QuestionsTest {

  private static final String NONE = "no answer";
  private static final Duration SHORT = Duration.ofMillis(100);

  private final Hand clock = new Hand();
  private final AtomicInteger asked = new AtomicInteger();
  private final CountDownLatch end = new CountDownLatch(1);

  /** A call that waits for this timeout fails the test. */
  private Questions<String, String> questions = withTimeout(Duration.ofHours(1));

  /** Each worker has taken a question before the next starts and before the timeout begins. */
  private Questions<String, String> withTimeout(Duration timeout) {
    Executor executor =
        work -> {
          int before = asked.get();
          Thread worker = Thread.startVirtualThread(work);
          Awaitility.await()
              .pollInterval(Duration.ofMillis(1))
              .until(() -> asked.get() > before || !worker.isAlive());
        };
    return new Questions<>(clock, executor, a -> !a.equals(NONE), timeout);
  }

  @AfterEach
  void letAllEnd() {
    end.countDown();
  }

  @Test
  void answersComeInTheOrderOfTheQuestions() {
    List<String> about = IntStream.range(0, 64).mapToObj(i -> "server-" + i).toList();
    List<Supplier<String>> asks =
        about.stream().<Supplier<String>>map(a -> () -> "answer of " + a).toList();
    assertThat(questions.ask(about, asks))
        .containsExactlyElementsOf(about.stream().map(a -> Optional.of("answer of " + a)).toList());
  }

  @Test
  void aPassWaitsSoLongAndFindsTheAnswerTheNextTime() {
    questions = withTimeout(SHORT);
    Instant begin = Instant.now();
    assertThat(ask("server", this::late)).isEmpty();
    assertThat(Duration.between(begin, Instant.now())).isGreaterThanOrEqualTo(SHORT);
    end.countDown();
    Awaitility.await().until(() -> ask("server", this::late).isPresent());
    assertThat(asked).as("asked once, while it was on its way").hasValueLessThanOrEqualTo(2);
  }

  @Test
  void ofManyThatHangOnlySomeAreAskedAndTheOthersNotAfterwards() {
    questions = withTimeout(SHORT);
    List<String> about = IntStream.range(0, 64).mapToObj(i -> "server-" + i).toList();
    assertThat(questions.ask(about, Collections.nCopies(64, this::late)))
        .containsOnly(Optional.empty());
    assertThat(asked).hasValue(Questions.AT_ONCE);
    end.countDown();
    Awaitility.await()
        .during(Duration.ofMillis(200))
        .untilAsserted(() -> assertThat(asked).hasValue(Questions.AT_ONCE));
  }

  @Test
  void whatTookLongAndBroughtNothingIsNotAskedAgainForAWhileThatGrows() {
    for (Duration pause :
        List.of(
            Duration.ofSeconds(2),
            Duration.ofSeconds(4),
            Duration.ofSeconds(8),
            Duration.ofSeconds(16),
            Duration.ofSeconds(30),
            Duration.ofSeconds(30))) {
      int before = asked.get();
      assertThat(ask("server", this::slowlyNothing)).contains(NONE);
      clock.forward(pause.minusMillis(1));
      assertThat(ask("server", this::slowlyNothing)).contains(NONE);
      assertThat(asked).hasValue(before + 1);
      assertThat(ask("the same after another start", () -> "fine")).contains("fine");
      clock.forward(Duration.ofMillis(1));
    }
    assertThat(ask("server", () -> "fine")).contains("fine");
    assertThat(ask("server", this::slowlyNothing)).contains(NONE);
    clock.forward(Duration.ofSeconds(2));
    assertThat(ask("server", () -> "fine")).as("the pause is the first one again").contains("fine");
  }

  @Test
  void whoeverWasSilentTheLastTimeIsWaitedForButShortly() {
    assertThat(ask("server", this::slowlyNothing)).contains(NONE);
    clock.forward(Duration.ofSeconds(2));
    try (var passes = Executors.newVirtualThreadPerTaskExecutor()) {
      Future<?> other = passes.submit(() -> ask("never silent before", this::late));
      assertThat(ask("server", this::late)).contains(NONE);
      assertThat(ask("server", this::late)).as("once more").contains(NONE);
      assertThat(other.isDone()).as("a pass with all its patience is over").isFalse();
      end.countDown();
    }
    Awaitility.await().until(() -> ask("server", () -> "fine").isPresent());
  }

  @Test
  void hangingProbeDoesNotBlockTheNextOne() {
    Supplier<String> second =
        () -> {
          end.countDown();
          return "fine";
        };
    assertThat(questions.ask(List.of("first", "second"), List.of(this::late, second)))
        .containsExactly(Optional.of("late"), Optional.of("fine"));
  }

  @Test
  void hangingProbesOfOtherResourcesDoNotBlockAProbe() {
    int hanging = 2 * Questions.AT_ONCE;
    IntStream.range(0, hanging)
        .forEach(i -> Thread.startVirtualThread(() -> ask("hanging-" + i, this::late)));
    Awaitility.await().until(() -> asked.get() == hanging);
    assertThat(ask("healthy", () -> "fine")).contains("fine");
  }

  @Test
  void whatFailsAtOnceIsAskedAtOnceAgain() {
    assertThat(ask("server", () -> NONE)).contains(NONE);
    assertThat(ask("server", () -> "fine")).contains("fine");
  }

  @Test
  void aQuestionThatBreaksIsNoAnswer() {
    assertThat(
            ask(
                "server",
                () -> {
                  throw new IllegalStateException("broken");
                }))
        .isEmpty();
    assertThat(ask("server", () -> "fine")).contains("fine");
  }

  private Optional<String> ask(String about, Supplier<String> ask) {
    return questions.ask(List.of(about), List.of(ask)).get(0);
  }

  private String late() {
    asked.incrementAndGet();
    try {
      end.await();
      return "late";
    } catch (InterruptedException e) {
      throw new IllegalStateException(e);
    }
  }

  private String slowlyNothing() {
    asked.incrementAndGet();
    clock.forward(Duration.ofSeconds(1));
    return NONE;
  }

  /** A clock that goes on when somebody moves it. */
  private static final class Hand extends Clock {

    private final AtomicReference<Instant> now =
        new AtomicReference<>(Instant.parse("2026-01-01T00:00:00Z"));

    void forward(Duration by) {
      now.updateAndGet(at -> at.plus(by));
    }

    @Override
    public Instant instant() {
      return now.get();
    }

    @Override
    public ZoneId getZone() {
      return ZoneOffset.UTC;
    }

    @Override
    public Clock withZone(ZoneId zone) {
      return this;
    }
  }
}
