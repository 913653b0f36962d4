package dev.natstoken.operator.kube;

import dev.natstoken.operator.outcome.TryAgainException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.BiFunction;
import java.util.function.Supplier;

/**
 * Work that goes on beside a pass. The pass must see its end, for no write may outlive it. Each
 * call of the API server has its own limit; what has not ended long after all of these never will.
 */
public final class Beside<T> {

  private static final long LONGEST_MINUTES = 3;

  private final CompletableFuture<T> future;

  private Beside(CompletableFuture<T> future) {
    this.future = future;
  }

  public static <T> Beside<T> start(Executor executor, Supplier<T> work) {
    return new Beside<>(CompletableFuture.supplyAsync(work, executor));
  }

  /** Goes on with this result and another one, as soon as both are there. */
  public <O, R> Beside<R> with(
      CompletableFuture<O> other, Executor executor, BiFunction<T, O, R> work) {
    return new Beside<>(future.thenCombineAsync(other, work, executor));
  }

  /** Waits for the result; an exception comes out as the one that was thrown. */
  public T result() {
    try {
      return limited().join();
    } catch (CompletionException e) {
      if (e.getCause() instanceof TimeoutException) {
        throw new TryAgainException("A request to the API server timed out; retrying");
      }
      if (e.getCause() instanceof RuntimeException cause) {
        throw cause;
      }
      throw e;
    }
  }

  /** Waits for the end, however it came. */
  public void end() {
    limited().exceptionally(e -> null).join();
  }

  private CompletableFuture<T> limited() {
    return future.copy().orTimeout(LONGEST_MINUTES, TimeUnit.MINUTES);
  }
}
