package io.supervised.tck.server;

import io.supervised.tck.server.ShopClient.Reply;
import io.supervised.tck.server.ShopClient.Request;
import java.util.List;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.atomic.AtomicIntegerArray;
import java.util.concurrent.locks.ReadWriteLock;
import java.util.concurrent.locks.ReentrantReadWriteLock;

/** Spreads requests over the nodes that are in service, and counts them. It sends no request twice. Thread-safe. */
final class LoadBalancer {

  /** A node in service, and the release that it runs. */
  record Target(ServerNode node, int release) {}

  /** A request got no answer, or an error. The waits of the tests do not retry after this exception. */
  static final class RequestFailedException extends RuntimeException {

    private static final long serialVersionUID = 1L;

    RequestFailedException(Target target, Request request, Object outcome) {
      super("%s %s on node %s of release %d: %s"
          .formatted(
              request.method(), request.path(), target.node().name(), target.release(), outcome));
    }
  }

  private final ReadWriteLock sessions = new ReentrantReadWriteLock(true);
  private final AtomicIntegerArray requests = new AtomicIntegerArray(2);
  private volatile List<Target> targets = List.of();

  /** Lets the open sessions end first. */
  void routeTo(List<Target> inService) {
    sessions.writeLock().lock();
    try {
      targets = List.copyOf(inService);
    } finally {
      sessions.writeLock().unlock();
    }
  }

  /** Runs requests during which the same nodes stay in service. */
  void session(Runnable client) {
    sessions.readLock().lock();
    try {
      client.run();
    } finally {
      sessions.readLock().unlock();
    }
  }

  Target any() {
    return oneOf(targets);
  }

  /** A node of release 2, if one is in service. */
  Target newest() {
    List<Target> second =
        targets.stream().filter(target -> target.release() == 2).toList();
    return second.isEmpty() ? any() : oneOf(second);
  }

  private static Target oneOf(List<Target> nodes) {
    return nodes.get(ThreadLocalRandom.current().nextInt(nodes.size()));
  }

  Reply send(Target target, String user, Request request) {
    requests.incrementAndGet(target.release() - 1);
    Reply reply;
    try {
      reply = new ShopClient(target.node().httpPort(), user).sendOnce(request);
    } catch (IllegalStateException unreachable) {
      throw new RequestFailedException(target, request, unreachable);
    }
    if (reply.status() != 200 && reply.status() != 204) {
      throw new RequestFailedException(target, request, reply);
    }
    return reply;
  }

  int requestsTo(int release) {
    return requests.get(release - 1);
  }
}
