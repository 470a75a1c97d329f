package io.supervised.engine.feature.watch;

import static java.util.Objects.requireNonNull;

import io.supervised.engine.call.ChangingResult;
import io.supervised.engine.codec.Codec;
import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Flow;
import java.util.function.Function;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * A read-only call whose result can be awaited or subscribed to.
 *
 * @param identity equal for two calls to the child if one can answer for the other
 * @param reads makes the call, given the version of the state that the watch knows. Its stage completes on a thread
 *     that may block.
 */
public record WatchedMethod(
    Watches node,
    String child,
    Object identity,
    Codec codec,
    Function<String, CompletionStage<?>> reads)
    implements ChangingResult {

  private static final String RESULT = "result";

  byte[] encode(@Nullable Object value) {
    return codec.encode(new @Nullable Object[] {value}, RESULT);
  }

  @Nullable
  Object decode(byte[] encoded) {
    return codec.decode(encoded, 0, encoded.length, RESULT)[0];
  }

  @Override
  public void subscribe(Flow.Subscriber<? super Object> subscriber) {
    requireNonNull(subscriber, "subscriber");
    Watch.ValueListener publish = (watch, value) -> {
      if (value == null) {
        watch.fail(WatchLog.LOG.nullValue(child));
      } else {
        subscriber.onNext(value);
      }
    };
    Watch.Observer observer = new Watch.Observer(publish, subscriber::onError, false);
    Watch watch = new Watch(this, ChronoUnit.FOREVER.getDuration(), observer);
    watch.announce(subscriber);
    try {
      watch.start();
    } catch (RuntimeException refused) {
      watch.fail(refused);
    }
  }

  @Override
  public CompletableFuture<@Nullable Object> await(
      Predicate<@Nullable Object> condition, Duration timeout) {
    if (timeout.isNegative() || timeout.isZero()) {
      throw WatchLog.LOG.notPositive("timeout", timeout);
    }
    CompletableFuture<@Nullable Object> result = new CompletableFuture<>();
    Watch.ValueListener test = (watch, value) -> {
      try {
        if (condition.test(value)) {
          watch.cancel(); // first, because a dependent action may block
          result.complete(value);
        }
      } catch (RuntimeException | Error failed) {
        watch.fail(failed);
      }
    };
    Watch.Observer observer = new Watch.Observer(test, result::completeExceptionally, true);
    Watch watch = new Watch(this, timeout, observer);
    watch.request(Long.MAX_VALUE);
    watch.start();
    var _ = result.whenComplete((value, failure) -> watch.cancel());
    return result;
  }
}
