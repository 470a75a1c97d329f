package io.supervised.engine.registry.replica;

import static java.util.Objects.requireNonNull;

import io.supervised.engine.base.thread.DaemonThreads;
import io.supervised.engine.base.thread.ThreadPools;
import io.supervised.engine.base.thread.Waits;
import io.supervised.engine.base.wire.FrameChannel;
import io.supervised.engine.registry.log.RegistryLog;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.Collection;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BiFunction;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/** Sends {@link ReplicaRequest}s and answers them. Independent of calls, since it must also work before a node joins and after it leaves. Thread-safe. */
final class ReplicaChannel implements FrameChannel.Receiver {

  private static final int REPLY = 0;
  private static final int FAILURE = -1;
  private static final long POLL_MILLIS = 20;

  private final FrameChannel frames;
  private final ExecutorService handlerPool;
  private final Map<Integer, BiFunction<UUID, byte[], byte[]>> handlers = new ConcurrentHashMap<>();
  private final Map<Long, CompletableFuture<byte[]>> pending = new ConcurrentHashMap<>();

  /** A node that restarts on the application's channel has the same address, and must not accept replies to its predecessor. */
  private final AtomicLong ids = new AtomicLong(System.nanoTime());

  ReplicaChannel(FrameChannel frames, String threadName) {
    this.frames = frames;
    this.handlerPool = Executors.newCachedThreadPool(DaemonThreads.factory(threadName));
  }

  <Q, R> void handle(ReplicaRequest<Q, R> request, BiFunction<UUID, Q, R> handler) {
    handlers.put(
        request.code(),
        (from, bytes) ->
            request.reply().encode(handler.apply(from, request.payload().decode(bytes))));
  }

  static <Q> Map<UUID, Q> toAll(Collection<UUID> nodes, Q payload) {
    return nodes.stream().collect(Collectors.toMap(node -> node, node -> payload));
  }

  /**
   * Asks nodes in parallel, and returns the replies that arrive in time.
   *
   * @param awaited whether the reply of a node is still worth waiting for
   */
  <Q, R> Map<UUID, R> ask(
      ReplicaRequest<Q, R> request, Map<UUID, Q> payloads, Predicate<UUID> awaited) {
    long deadline = System.nanoTime() + request.timeout().toNanos();
    Map<UUID, CompletableFuture<byte[]>> sent = new HashMap<>();
    try {
      payloads.forEach((node, payload) -> {
        long id = ids.incrementAndGet();
        CompletableFuture<byte[]> reply = new CompletableFuture<>();
        pending.put(id, reply);
        var _ = reply.whenComplete((bytes, failure) -> pending.remove(id));
        sent.put(node, reply);
        if (!send(node, request.code(), id, request.payload().encode(payload))) {
          reply.completeExceptionally(new IOException("not connected"));
        }
      });
      Map<UUID, R> replies = new HashMap<>();
      sent.forEach((node, reply) -> await(
              reply, () -> System.nanoTime() - deadline < 0 && awaited.test(node))
          .ifPresent(bytes -> replies.put(node, request.reply().decode(bytes))));
      return replies;
    } finally {
      sent.values().forEach(reply -> reply.cancel(false));
    }
  }

  /** Whether all nodes reply with true. */
  <Q> boolean confirm(
      ReplicaRequest<Q, Boolean> request, Map<UUID, Q> payloads, Predicate<UUID> awaited) {
    Map<UUID, Boolean> replies = ask(request, payloads, awaited);
    return replies.size() == payloads.size() && !replies.containsValue(false);
  }

  private static Optional<byte[]> await(CompletableFuture<byte[]> reply, BooleanSupplier awaited) {
    while (reply.isDone() || awaited.getAsBoolean()) {
      try {
        return Optional.of(Waits.get(reply, POLL_MILLIS, TimeUnit.MILLISECONDS));
      } catch (TimeoutException notYet) {
        // the loop checks whether to keep waiting
      } catch (ExecutionException failed) {
        break;
      } catch (InterruptedException stop) {
        Thread.currentThread().interrupt();
        break;
      }
    }
    return Optional.empty();
  }

  @Override
  public void receive(UUID from, byte[] bytes, int offset, int length) {
    ByteBuffer frame = ByteBuffer.wrap(bytes, offset, length);
    int code = frame.get();
    long id = frame.getLong();
    byte[] body = new byte[frame.remaining()];
    frame.get(body);
    CompletableFuture<byte[]> reply = pending.get(id);
    if (code > REPLY) {
      ThreadPools.offer(handlerPool, () -> answer(from, code, id, body));
    } else if (reply != null && code == REPLY) {
      reply.complete(body);
    } else if (reply != null) {
      reply.completeExceptionally(new IOException("request failed"));
    }
  }

  private void answer(UUID from, int code, long id, byte[] body) {
    try {
      send(
          from, REPLY, id, requireNonNull(handlers.get(code), "unknown request").apply(from, body));
    } catch (RuntimeException failed) {
      RegistryLog.REPLICA_LOG.debugf(failed, "request %d failed", code);
      send(from, FAILURE, id, new byte[0]);
    }
  }

  private boolean send(UUID to, int code, long id, byte[] body) {
    ByteBuffer frame = ByteBuffer.allocate(1 + Long.BYTES + body.length);
    return frames.send(to, frame.put((byte) code).putLong(id).put(body).array());
  }

  void close() {
    handlerPool.shutdownNow();
  }
}
