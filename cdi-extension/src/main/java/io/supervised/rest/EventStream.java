package io.supervised.rest;

import static java.util.concurrent.TimeUnit.SECONDS;

import io.supervised.NoSuchChildException;
import io.supervised.SupervisedException;
import io.supervised.engine.base.thread.Waits;
import jakarta.ws.rs.core.MediaType;
import jakarta.ws.rs.sse.OutboundSseEvent;
import jakarta.ws.rs.sse.Sse;
import jakarta.ws.rs.sse.SseEventSink;
import java.io.IOException;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executor;
import java.util.concurrent.Flow;
import java.util.concurrent.TimeoutException;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Writes the values of one subscription to one client, one at a time. A write can block, so none runs on a thread of the node. Thread-safe. */
final class EventStream implements Flow.Subscriber<Object> {

  static final int HEARTBEAT_TICKS = 15;
  private static final int FIRST_VALUE_SECONDS = 10;
  private static final Pattern NEEDS_ESCAPE = Pattern.compile("[\"\\\\\\p{Cntrl}]");

  private final SseEventSink sink;
  private final Sse sse;
  private final OpenStreams streams;
  private final Executor writer;

  /** Completes when the status of the response is decided, with the failure that the request reports. */
  private final CompletableFuture<Optional<Throwable>> decided = new CompletableFuture<>();

  private final CompletableFuture<Flow.Subscription> subscription = new CompletableFuture<>();
  private CompletableFuture<?> lastWrite = CompletableFuture.completedFuture(true);
  private int idleTicks;
  private boolean ended;

  EventStream(SseEventSink sink, Sse sse, OpenStreams streams) {
    this.sink = sink;
    this.sse = sse;
    this.streams = streams;
    this.writer = streams.writerForThisThread();
  }

  /** Subscribes, and waits briefly for the first signal. If that is a failure, returns it and leaves the sink untouched. */
  Optional<Throwable> open(Flow.Publisher<?> values) {
    values.subscribe(this);
    try {
      Waits.get(decided, FIRST_VALUE_SECONDS, SECONDS);
    } catch (InterruptedException stop) {
      Thread.currentThread().interrupt();
    } catch (TimeoutException | ExecutionException late) {
      RestLog.LOG.debug("An event stream opens without its first value", late);
    }
    decided.complete(Optional.empty());
    synchronized (this) {
      if (Waits.join(decided).isEmpty() && !ended) {
        streams.add(this);
      }
    }
    return Waits.join(decided);
  }

  @Override
  public void onSubscribe(Flow.Subscription given) {
    subscription.complete(given);
    given.request(1);
  }

  @Override
  public void onNext(Object value) {
    decided.complete(Optional.empty());
    // providers write a string as it is, whatever the media type
    Object data = value instanceof String text ? quoted(text) : value;
    var _ = write(sse.newEventBuilder()
            .mediaType(MediaType.APPLICATION_JSON_TYPE)
            .data(data.getClass(), data)
            .build())
        .thenRunAsync(() -> Waits.join(subscription).request(1), writer);
  }

  static String quoted(String text) {
    return '"'
        + NEEDS_ESCAPE
            .matcher(text)
            .replaceAll(found -> String.format("\\\\u%04x", (int) found.group().charAt(0)))
        + '"';
  }

  @Override
  public void onError(Throwable failure) {
    if (!decided.complete(Optional.of(failure))) {
      endAfterWrites(failure);
    }
  }

  @Override
  public void onComplete() {
    decided.complete(Optional.empty());
    endAfterWrites(null);
  }

  /** The last comment commits the status 200, without which a browser does not reconnect. */
  void endAfterWrites(@Nullable Throwable failure) {
    if (failure == null || failure instanceof NoSuchChildException || isTemporary(failure)) {
      RestLog.LOG.debug("An event stream ends", failure);
    } else {
      RestLog.LOG.streamFailed(failure);
    }
    var _ = write(comment()).thenRun(this::end);
  }

  static boolean isTemporary(Throwable failure) {
    return failure instanceof SupervisedException failed
        && Set.of(429, 503, 504)
            .contains(new SupervisedExceptionMapper().statusOf(failed).getStatusCode());
  }

  /** Called once a second. A server notices that a client has left only when it writes. */
  synchronized void tick() {
    if (++idleTicks >= HEARTBEAT_TICKS && lastWrite.isDone()) {
      var _ = write(comment());
    }
  }

  private OutboundSseEvent comment() {
    return sse.newEventBuilder().comment("heartbeat").build();
  }

  private synchronized CompletableFuture<?> write(OutboundSseEvent event) {
    idleTicks = 0;
    lastWrite = lastWrite.thenComposeAsync(previous -> sink.send(event), writer);
    return lastWrite.whenComplete((sent, failure) -> {
      if (failure != null) {
        writeFailed(failure);
      } else if (sent instanceof IOException returned) { // as some versions of Jersey report it
        writeFailed(returned);
      }
    });
  }

  /**
   * A broken connection throws IOException, which a JSON provider may wrap, and a closed sink throws
   * IllegalStateException. But Jackson's own exceptions are IOExceptions too, and may wrap that of a getter.
   */
  private static boolean hasClientLeft(Throwable failure) {
    boolean inProvider = false;
    for (Throwable cause = failure; cause != null; cause = cause.getCause()) {
      if (cause.getClass().getName().matches("(?i).*(json|jackson).*")) {
        inProvider = true;
      } else if (cause instanceof IOException
          || (cause instanceof IllegalStateException && !inProvider)) {
        return true;
      }
    }
    return false;
  }

  private synchronized void writeFailed(Throwable failure) {
    if (ended || hasClientLeft(failure)) {
      RestLog.LOG.debug("The client of an event stream has left", failure);
    } else {
      RestLog.LOG.streamFailed(failure);
    }
    end();
  }

  /** Does not block, and does not wait for a pending write. */
  synchronized void end() {
    if (!ended) {
      ended = true;
      streams.remove(this);
      writer.execute(() -> {
        var _ = subscription.thenAccept(Flow.Subscription::cancel);
        try {
          sink.close();
        } catch (RuntimeException broken) {
          RestLog.LOG.debug("An event stream cannot be closed", broken);
        }
      });
    }
  }
}
