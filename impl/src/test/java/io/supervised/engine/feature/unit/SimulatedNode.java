package io.supervised.engine.feature.unit;

import io.supervised.NotExecutedException;
import io.supervised.OutcomeUnknownException;
import io.supervised.engine.base.thread.Waits;
import io.supervised.engine.child.activation.ActivationListener;
import io.supervised.engine.child.activation.ChildHost;
import io.supervised.engine.child.bean.EntityType;
import io.supervised.engine.child.bean.InstanceFactory;
import io.supervised.engine.child.bean.RecordMethods;
import io.supervised.engine.child.entity.Observation;
import io.supervised.engine.child.executor.ChildThreads;
import io.supervised.engine.child.ledger.CallIdentity;
import io.supervised.engine.child.ledger.JoinedCall;
import io.supervised.engine.child.mailbox.Delivery;
import io.supervised.engine.child.mailbox.Refusal;
import io.supervised.engine.child.mailbox.Reservation;
import io.supervised.engine.child.unit.UnitConflictException;
import io.supervised.engine.child.unit.UnitRequest;
import io.supervised.engine.child.unit.Verdict;
import io.supervised.engine.codec.snapshot.Snapshot;
import io.supervised.engine.feature.unit.UnitHistory.Invariant;
import io.supervised.engine.feature.unit.UnitSimulation.Mutant;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Future;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** A real host of children on simulated threads, and its network, which delays, reorders and loses messages. */
final class SimulatedNode implements NodeUnits.Transport, EntityRecords {

  private static final int MAILBOX = 100;
  private static final long PROBE_MILLIS = 200;

  final ChildHost host;
  final NodeUnits units;
  final SimulatedClaims claims;

  /** The tasks of a killed node run to their end, but nothing leaves it. */
  boolean alive = true;

  boolean hasFailedWrite;

  private final UnitSimulation world;

  SimulatedNode(UnitSimulation world, ActivationListener listener) {
    this.world = world;
    ChildThreads threads = world.time.threads(() -> alive);
    this.host = new ChildHost(
        MAILBOX, threads, () -> true, listener, world.time.withZone(ZoneOffset.UTC), Journal.CODEC);
    this.claims = new SimulatedClaims(world, this);
    this.units = new NodeUnits(
        threads, this, this, claims, world::level, () -> false, Optional::empty, false);
    new UnitRoles(units).attachTo(host);
  }

  void transmit(Runnable arrival) {
    if (alive && !world.fails(60)) {
      world.time.after(world.latency(), arrival);
    }
  }

  /** A reply that fails unless it arrives in time. */
  <T> CompletableFuture<T> replyWithin(Duration limit) {
    CompletableFuture<T> reply = new CompletableFuture<>();
    world.time.after(limit.toMillis(), () -> {
      if (!reply.isDone()) {
        reply.completeExceptionally(new OutcomeUnknownException("no reply"));
      }
    });
    return reply;
  }

  private <T> void answer(CompletableFuture<T> reply, T value, Throwable thrown) {
    transmit(() -> {
      if (thrown == null) {
        reply.complete(value);
      } else {
        reply.completeExceptionally(thrown);
      }
    });
  }

  /** Sends a message until a running activation has it, or its sender no longer waits. */
  private void deliver(
      String entity, Future<?> reply, Consumer<SimulatedEntity.Activation> arrival) {
    if (!reply.isDone()) {
      transmit(() -> world
          .entity(entity)
          .route()
          .ifPresentOrElse(arrival, () -> deliver(entity, reply, arrival)));
    }
  }

  @Override
  public CompletionStage<Verdict> send(String entity, UnitRequest request) {
    CompletableFuture<Verdict> reply = replyWithin(world.patience());
    deliver(entity, reply, at -> {
      var _ = at.receive(request)
          .whenComplete((verdict, thrown) -> at.node.answer(reply, verdict, thrown));
    });
    return reply;
  }

  @Override
  public long deadlineNanos(Class<?> bean, Method method) {
    return world.deadline().toNanos();
  }

  /** Asks again after a loss, as the client of a registrar does. */
  @Override
  public Optional<Observation> observe(
      String entity, boolean withState, Duration limit, Predicate<String> isItsBean) {
    Instant end = world.time.instant().plus(limit);
    while (alive && world.time.instant().isBefore(end)) {
      CompletableFuture<Optional<Observation>> reply = replyWithin(world.patience());
      deliver(entity, reply, at -> {
        var _ = at.observe(withState).thenAccept(seen -> at.node.answer(reply, seen, null));
      });
      Optional<Observation> seen = Waits.join(reply.exceptionally(lost -> Optional.empty()));
      if (seen.isPresent()) {
        return seen;
      }
    }
    throw new NotExecutedException("no observation");
  }

  @Override
  public RecordMethods methodsOf(String entity) {
    return (RecordMethods) Proxy.newProxyInstance(
        RecordMethods.class.getClassLoader(),
        new Class<?>[] {RecordMethods.class},
        (proxy, method, arguments) -> join(entity, method, arguments));
  }

  @Override
  public boolean isCaller(String entity) {
    return false; // an operation visits each entity once
  }

  /** Looks an entity up in the unit of the running task. */
  Snapshot read(String entity) {
    return new UnitLookup(
            UnitScope.current(), units, new EntityType("journal"), Optional.empty(), entity)
        .find(true, any -> true, () -> {
          throw UnitConflictException.interrupted("it has failed already");
        })
        .orElse(Snapshot.NONE);
  }

  /** Makes a call in the unit of the running task. */
  Object join(String entity, Method method, Object... arguments) {
    UnitScope unit = UnitScope.current();
    try {
      JoinedCall joined = unit.join(entity);
      return unit.count(Vote.decode(
          entity, new Call(entity, method, arguments, null, joined, world.patience()).await()));
    } catch (UnitConflictException conflict) {
      throw (RuntimeException) unit.callFailed(unit.refusedBy(entity, conflict));
    } catch (RuntimeException failed) {
      throw (RuntimeException) unit.callFailed(failed);
    }
  }

  /** Makes a call outside units; the key may be null. */
  Object call(String entity, CallIdentity key, Method method, Object... arguments) {
    return new Call(entity, method, arguments, key, null, world.deadline()).await();
  }

  final class Call implements Delivery {
    private final String entity;
    private final Method method;
    private final Object[] arguments;
    private final CallIdentity key;
    private final JoinedCall joined;
    private final Instant deadline;
    private final CompletableFuture<Object> reply;
    private SimulatedNode receiver;

    /** The activation in whose mailbox it waits; null if there is none. */
    private SimulatedEntity.Activation queuedAt;

    private boolean gaveWay;

    Call(
        String entity,
        Method method,
        Object[] arguments,
        CallIdentity key,
        JoinedCall joined,
        Duration limit) {
      this.entity = entity;
      this.method = method;
      this.arguments = arguments;
      this.key = key;
      this.joined = joined;
      this.deadline = world.time.instant().plus(limit);
      this.reply = replyWithin(limit);
    }

    Object await() {
      send();
      world.calls.add(this);
      if (joined != null && joined.waits() && !joined.opens() && world.mutant != Mutant.NO_PROBE) {
        probeLater();
      }
      try {
        return Waits.join(reply);
      } catch (CompletionException failed) {
        throw failed.getCause() instanceof RuntimeException thrown ? thrown : failed;
      } finally {
        world.calls.remove(this);
      }
    }

    private void probeLater() {
      world.time.after(PROBE_MILLIS, () -> {
        if (!reply.isDone()) {
          probe(this, List.of());
          probeLater();
        }
      });
    }

    /** Carries a probe along this call, as the deadlock detector does. Each of its steps can be late or lost. */
    private void probe(Call origin, List<String> path) {
      if (path.contains(entity)) {
        return;
      }
      List<String> longer = Stream.concat(path.stream(), Stream.of(entity)).toList();
      transmit(() -> {
        Reservation lock = queuedAt == null ? null : queuedAt.child.mailbox().reservation();
        Reservation.Conflict conflict =
            lock == null ? Reservation.Conflict.WAIT : lock.conflictOf(origin.joined.id(), true);
        if (conflict == Reservation.Conflict.WAIT_AND_PROBE) {
          receiver.transmit(() -> List.copyOf(world.calls).stream()
              .filter(call -> call.joined != null && call.joined.id().equals(lock.holder()))
              .forEach(call -> call.probe(origin, longer)));
        } else if (conflict == Reservation.Conflict.GIVE_WAY && origin != this) {
          receiver.transmit(origin::giveWay);
        }
      });
    }

    private void giveWay() {
      if (queuedAt != null) {
        world.history.check(
            Invariant.PROGRESS,
            world.hasAftereffects() || isInCycle(),
            () -> joined + " gives way without a deadlock");
        world.history.deadlocked(joined.id());
        queuedAt = null;
        gaveWay = true;
        ended(null, new UnitConflictException("deadlocked"));
      }
    }

    /** Follows the waits of all nodes at one moment, which no probe can. */
    private boolean isInCycle() {
      return Stream.iterate(blocker(), Objects::nonNull, Call::blocker)
          .limit(world.calls.size())
          .anyMatch(this::equals);
    }

    /** The queued call of the unit for which this one waits. */
    private Call blocker() {
      Reservation lock = queuedAt.child.mailbox().reservation();
      return world.calls.stream()
          .filter(call -> lock != null
              && call.queuedAt != null
              && call.joined != null
              && call.joined.id().equals(lock.holder()))
          .findFirst()
          .orElse(null);
    }

    private void send() {
      deliver(entity, reply, at -> {
        receiver = at.node;
        queuedAt = at;
        at.child.calls().enqueue(this);
      });
    }

    @Override
    public Optional<Method> method() {
      return Optional.of(method);
    }

    @Override
    public Optional<Duration> timeLeft() {
      return Optional.of(Duration.between(world.time.instant(), deadline));
    }

    @Override
    public CallIdentity identity() {
      return key;
    }

    @Override
    public JoinedCall joins() {
      return joined;
    }

    @Override
    public boolean yieldsToUnits() {
      return true;
    }

    @Override
    public boolean mayCreate() {
      return true;
    }

    @Override
    public boolean acceptsHeldReply() {
      return true;
    }

    @Override
    public void perform(InstanceFactory.Instance instance) {
      if (gaveWay || (reply.isDone() && joined == null)) {
        return; // a joined call may still arrive after its unit has ended, unless it has given way
      }
      queuedAt = null;
      try {
        Object result = instance.invoke(method, arguments);
        if (result instanceof CompletionStage<?> held) {
          var _ = held.whenComplete(this::ended);
        } else {
          ended(result, null);
        }
      } catch (InvocationTargetException thrown) {
        ended(null, thrown.getTargetException());
      } catch (IllegalAccessException | RuntimeException | Error failed) {
        ended(null, failed);
      }
    }

    private void ended(Object result, Throwable thrown) {
      if (thrown instanceof UnitConflictException && joined == null) {
        refuse(Refusal.NOT_HERE);
      } else {
        receiver.answer(reply, result, thrown);
      }
    }

    @Override
    public void refuse(Refusal reason) {
      if (gaveWay) {
        return;
      }
      queuedAt = null;
      if (reason == Refusal.CONFLICT) {
        ended(null, new UnitConflictException("held"));
      } else {
        receiver.transmit(this::send);
      }
    }
  }
}
