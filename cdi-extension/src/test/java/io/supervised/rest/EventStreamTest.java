package io.supervised.rest;

import static io.supervised.engine.testing.TestTimeouts.SOON;
import static java.util.concurrent.TimeUnit.SECONDS;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.supervised.NotExecutedException;
import io.supervised.cdi.LogBook;
import jakarta.ws.rs.sse.OutboundSseEvent;
import jakarta.ws.rs.sse.Sse;
import jakarta.ws.rs.sse.SseEventSink;
import java.io.IOException;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Proxy;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Flow;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** The order service tests the stream over HTTP. Here the test decides when a write ends. */
class EventStreamTest {

  private static final Sse SSE = proxy(Sse.class, (sse, method, arguments) -> builder());

  private final AtomicBoolean serverStops = new AtomicBoolean();
  private final Client client = new Client();
  private final Demand demand = new Demand();
  private final EventStream stream =
      new EventStream(client, SSE, new OpenStreams(serverStops::get));

  @AfterEach
  void end() {
    stream.end();
  }

  @Test
  void the_next_value_is_requested_when_the_previous_one_is_written() throws Exception {
    Write first = open(7);
    assertThat(first.event.getData()).isEqualTo(7);
    assertThat(first.event.getMediaType().getSubtype()).isEqualTo("json");
    passHeartbeatPeriod();
    assertThat(demand.requested).hasValue(1);

    stream.onNext(8);
    first.done.complete(true);
    await().atMost(SOON).until(() -> demand.requested.get() == 2);
    assertThat(client.next().event.getData()).as("no heartbeat was queued").isEqualTo(8);
  }

  @Test
  void a_string_is_quoted() throws Exception {
    assertThat(open("$1\"\\\n").event.getData()).isEqualTo("\"$1\\u0022\\u005c\\u000a\"");
  }

  @Test
  void a_heartbeat_finds_that_the_client_has_left() throws Exception {
    try (LogBook log = new LogBook()) {
      open(7).done.complete(true);
      await().atMost(SOON).until(() -> demand.requested.get() == 2);
      passHeartbeatPeriod();
      Write heartbeat = client.next();
      assertThat(heartbeat.event.getComment()).isNotEmpty();
      assertThat(heartbeat.event.getData()).isNull();

      heartbeat.done.completeExceptionally(new IOException("Broken pipe"));
      awaitEnd();
      assertThat(log.lines()).noneMatch(line -> line.contains("SUPV02845"));
    }
  }

  /** Like Jackson's. */
  private static final class JsonMappingException extends IOException {
    private static final long serialVersionUID = 1L;
  }

  static List<Throwable> failuresOfProviders() {
    return List.of(
        new IllegalArgumentException("no writer"),
        new JsonMappingException(),
        new JsonMappingException().initCause(new IllegalStateException("of a getter")));
  }

  @Test
  void a_broken_connection_is_not_blamed_on_the_provider_that_notices_it() throws Exception {
    try (LogBook log = new LogBook()) {
      open(7)
          .done
          .completeExceptionally(
              new JsonMappingException().initCause(new IOException("Broken pipe")));
      awaitEnd();
      assertThat(log.lines()).noneMatch(line -> line.contains("SUPV02845"));
    }
  }

  @ParameterizedTest
  @MethodSource("failuresOfProviders")
  void a_value_that_cannot_be_written_is_reported(Throwable failure) throws Exception {
    try (LogBook log = new LogBook()) {
      open(7).done.completeExceptionally(failure);
      awaitEnd();
      assertThat(log.lines()).anyMatch(line -> line.contains("SUPV02845"));
    }
  }

  @Test
  void a_stopping_server_ends_the_stream_despite_a_pending_write() throws Exception {
    var _ = open(7);
    serverStops.set(true);
    awaitEnd();
  }

  @Test
  void the_last_value_is_written_before_the_end() throws Exception {
    Write last = open(7);
    stream.onError(new NotExecutedException("the node stops"));
    assertThat(client.isClosed()).isFalse();
    last.done.complete(true);
    client.next().done.complete(true);
    awaitEnd();
  }

  @Test
  void the_request_throws_the_failure_of_the_first_read() {
    IOException refusal = new IOException("of the method");
    assertThatThrownBy(() -> EventStreams.send(failing(refusal), client, SSE)).isSameAs(refusal);
    assertThat(client.writes).isEmpty();
    assertThat(client.isClosed()).isFalse();
  }

  @Test
  void a_temporary_failure_lets_the_browser_reconnect() throws Exception {
    EventStreams.send(failing(new NotExecutedException("no quorum")), client, SSE);
    Write comment = client.next();
    assertThat(comment.event.getData()).isNull();
    comment.done.complete(true);
    awaitEnd();
  }

  private Write open(Object first) throws InterruptedException {
    assertThat(stream.open(subscriber -> {
          subscriber.onSubscribe(demand);
          stream.onNext(first);
        }))
        .isEmpty();
    return client.next();
  }

  private Flow.Publisher<Object> failing(Throwable failure) {
    return subscriber -> {
      subscriber.onSubscribe(demand);
      subscriber.onError(failure);
    };
  }

  private void passHeartbeatPeriod() {
    for (int tick = 0; tick < EventStream.HEARTBEAT_TICKS; tick++) {
      stream.tick();
    }
  }

  private void awaitEnd() {
    await().atMost(SOON).until(() -> client.isClosed() && demand.cancelled);
  }

  private record Write(OutboundSseEvent event, CompletableFuture<Boolean> done) {}

  private static final class Client implements SseEventSink {
    final BlockingQueue<Write> writes = new LinkedBlockingQueue<>();
    private volatile boolean closed;

    Write next() throws InterruptedException {
      return writes.poll(SOON.toSeconds(), SECONDS);
    }

    @Override
    public CompletionStage<?> send(OutboundSseEvent event) {
      Write write = new Write(event, new CompletableFuture<>());
      writes.add(write);
      return write.done;
    }

    @Override
    public boolean isClosed() {
      return closed;
    }

    @Override
    public void close() {
      closed = true;
    }
  }

  private static final class Demand implements Flow.Subscription {
    final AtomicLong requested = new AtomicLong();
    volatile boolean cancelled;

    @Override
    public void request(long count) {
      requested.addAndGet(count);
    }

    @Override
    public void cancel() {
      cancelled = true;
    }
  }

  /** Each getter of the event returns the last argument of the builder's method with that name. */
  private static OutboundSseEvent.Builder builder() {
    Map<String, Object> values = new HashMap<>();
    return proxy(OutboundSseEvent.Builder.class, (builder, method, arguments) -> {
      String name = method.getName();
      if (name.equals("build")) {
        return proxy(OutboundSseEvent.class, (event, getter, none) -> values.get(getter.getName()));
      }
      values.put(
          "get" + Character.toUpperCase(name.charAt(0)) + name.substring(1),
          arguments[arguments.length - 1]);
      return builder;
    });
  }

  private static <T> T proxy(Class<T> type, InvocationHandler handler) {
    return type.cast(Proxy.newProxyInstance(type.getClassLoader(), new Class<?>[] {type}, handler));
  }
}
