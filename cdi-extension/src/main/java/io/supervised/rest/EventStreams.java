package io.supervised.rest;

import io.supervised.Child;
import io.supervised.Entities;
import io.supervised.NoSuchChildException;
import io.supervised.SupervisedException;
import jakarta.ws.rs.NotFoundException;
import jakarta.ws.rs.sse.Sse;
import jakarta.ws.rs.sse.SseEventSink;
import java.util.concurrent.Flow;

/**
 * Sends the values of a {@linkplain Child#watch watch} to a client as server-sent events.
 *
 * <pre>{@code
 * EventStreams.watch(orders, id, Order::summary, sink, sse);
 * }</pre>
 *
 * <ul>
 *   <li>Each value is an unnamed event, which the application's JSON provider writes. The next value is read when the previous one is written, so
 *       a slow client skips to the latest. After 15 s without an event, the client gets a comment as a heartbeat.
 *   <li>The resource method waits up to 10 s for the first value, and throws if that read fails, so that the client gets an error status. Call
 *       these methods on a thread that may block, and before anything else is sent.
 *   <li>A temporary failure, which {@link SupervisedExceptionMapper} would answer with 429, 503 or 504, ends the stream with the status 200
 *       instead. A browser's {@code EventSource} then reconnects, whereas it gives up after an error status.
 *   <li>The sink is closed and the watch is cancelled when a write fails because the client has left, when the watch ends, and when the server
 *       begins to stop. A stream holds a thread only while it writes.
 * </ul>
 */
public final class EventStreams {

  private static final OpenStreams OPEN = new OpenStreams();

  private EventStreams() {}

  /**
   * Sends the result of a read-only method of an existing entity, and then its changes. The entity is not created, unless it is deleted
   * between the check of its existence and the first read.
   *
   * @param <T> the entity class
   * @param entities the entities of that class
   * @param id the entity's id
   * @param read calls one {@link io.supervised.ReadOnly} method, as the present caller
   * @param sink the sink of the request
   * @param sse creates the events
   * @throws NotFoundException if the entity does not exist
   */
  public static <T> void watch(
      Entities<T> entities,
      String id,
      Child.Call<? super T, ?, ?> read,
      SseEventSink sink,
      Sse sse) {
    Flow.Publisher<?> values;
    try {
      if (entities.ifExists(id).isEmpty()) {
        throw new NotFoundException();
      }
      values = entities.child(id).watch(read);
    } catch (SupervisedException failed) {
      refuse(failed, new EventStream(sink, sse, OPEN));
      return;
    }
    send(values, sink, sse);
  }

  /**
   * Sends the values of any publisher, such as the watch of a child that is not an entity.
   *
   * @param values the publisher, which is subscribed to once
   * @param sink the sink of the request
   * @param sse creates the events
   * @throws NotFoundException if the first read fails with a {@link NoSuchChildException}
   */
  public static void send(Flow.Publisher<?> values, SseEventSink sink, Sse sse) {
    EventStream stream = new EventStream(sink, sse, OPEN);
    stream.open(values).ifPresent(failure -> refuse(failure, stream));
  }

  private static void refuse(Throwable failure, EventStream stream) {
    if (failure instanceof NoSuchChildException) {
      throw new NotFoundException(failure);
    } else if (!EventStream.isTemporary(failure)) {
      EventStreams.<RuntimeException>rethrow(failure);
    }
    stream.endAfterWrites(failure);
  }

  /** The application's mappers must also see a checked exception of the method. */
  @SuppressWarnings("unchecked")
  private static <X extends Throwable> void rethrow(Throwable failure) throws X {
    throw (X) failure;
  }
}
