package io.supervised.engine.admin.backup;

import io.supervised.engine.base.retry.Backoff;
import io.supervised.engine.base.thread.Waits;
import io.supervised.engine.child.bean.SupervisedBean;
import io.supervised.engine.codec.Codec;
import io.supervised.engine.core.State;
import io.supervised.engine.core.member.Member;
import io.supervised.engine.node.health.NodeSurvey;
import io.supervised.engine.operator.NodeOperator;
import io.supervised.engine.registry.ChildRegistry;
import io.supervised.engine.registry.RegistryKey;
import io.supervised.engine.registry.RegistryLookup;
import io.supervised.engine.segment.Registrar;
import io.supervised.engine.segment.Registrar.Reply;
import io.supervised.engine.segment.command.RegistrarClient;
import io.supervised.engine.segment.command.RegistrarClient.RegistrarCommand;
import io.supervised.engine.segment.directory.ChildNames;
import io.supervised.spi.Coordination;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;

/**
 * The parts of a node that backup and restore use.
 *
 * @param segments the value of {@code supervised.segments}
 * @param maxCallBytes the value of {@code supervised.call.max-bytes}
 */
public record BackupContext(
    String cluster,
    int segments,
    int maxCallBytes,
    Supplier<State> state,
    ChildRegistry registry,
    ChildNames names,
    RegistrarClient registrars,
    NodeSurvey survey,
    Codec codec) {

  /** Outlasts a failover, and the shutdown of a child that is replaced. */
  static final Duration DEADLINE = Duration.ofMinutes(5);

  RegistryLookup lookup() {
    return new RegistryLookup(registry, names::homeOf);
  }

  /** Whether a child is an entity with {@link Coordination}, which its library creates in an empty cluster too. */
  boolean isCoordinatingEntity(String child) {
    return names.beans().stream()
        .filter(bean -> bean.type().isAnnotationPresent(Coordination.class))
        .flatMap(bean -> bean.entity().stream())
        .anyMatch(type -> child.startsWith(type.prefix()));
  }

  /** The names of this node's beans with {@code @TransactionalState}, if it has any. */
  Optional<List<String>> transactionalBeans() {
    List<String> beans = names.beans().stream()
        .filter(SupervisedBean::hasTransactionalState)
        .map(SupervisedBean::name)
        .sorted()
        .toList();
    return beans.isEmpty() ? Optional.empty() : Optional.of(beans);
  }

  /** Returns the protocol state if this node's replica has every acknowledged write. */
  State requireQuorum() {
    State now = state.get();
    if (!now.hasQuorum() || !now.isInSync()) {
      throw BackupLog.LOG.noQuorum();
    }
    return now;
  }

  /** The names that hash to a segment of the data grid, wherever their children were placed. */
  List<String> namesIn(int segment) {
    return registry.listings().currentIn(segment, List.of()).keySet().stream()
        .filter(BackupContext::isName)
        .toList();
  }

  /** Whether a key is that of a name in the segment of its hash. */
  static boolean isName(String key) {
    return !RegistryKey.isState(key)
        && RegistryKey.segment(key).isEmpty()
        && !key.equals(RegistryKey.GROUPS);
  }

  /** Sends a command, and repeats it while its outcome is unknown or its reply is undecided. */
  <R> CompletableFuture<R> submit(
      String registrar, Function<Registrar, CompletionStage<R>> command, Predicate<R> isUndecided) {
    return registrars
        .within(DEADLINE)
        .send(new RegistrarCommand<>(
            "A step of a backup or restore", registrar, command, isUndecided));
  }

  /** Submits a command that is repeated until its reply is settled. */
  CompletableFuture<Reply> submit(
      String registrar, Function<Registrar, CompletionStage<Reply>> command) {
    return submit(registrar, command, Reply::isUnsettled);
  }

  <R> CompletableFuture<R> ask(String member, Function<NodeOperator, CompletionStage<R>> request) {
    return survey.ask(member, DEADLINE, node -> node.call(request::apply));
  }

  <R> Map<String, Optional<R>> askOperators(Function<NodeOperator, CompletionStage<R>> request) {
    return askMembers(member -> ask(member, request));
  }

  /** Gives the cluster time to recover before another attempt. */
  void rest() {
    LockSupport.parkNanos(Backoff.PERSISTENT.nanos());
  }

  /** Asks all members at once and waits. The reply of a member that fails or leaves is empty. */
  <R> Map<String, Optional<R>> askMembers(Function<String, CompletableFuture<R>> question) {
    Map<String, CompletableFuture<Optional<R>>> pending = new TreeMap<>();
    for (Member member : state.get().members()) {
      CompletableFuture<Optional<R>> reply = question.apply(member.name()).thenApply(Optional::of);
      pending.put(member.name(), reply.exceptionally(failed -> Optional.empty()));
    }
    Map<String, Optional<R>> replies = new TreeMap<>();
    pending.forEach((node, reply) -> replies.put(node, await(reply, () -> {
      if (state.get().memberNamed(node).isEmpty()) {
        reply.complete(Optional.empty());
      }
    })));
    return replies;
  }

  /** Waits for a reply, unless this node stops or loses its quorum first. */
  <R> R await(CompletableFuture<R> reply) {
    return await(reply, () -> {});
  }

  <R> R await(CompletableFuture<R> reply, Runnable everySecond) {
    while (true) {
      try {
        return Waits.get(reply, 1, TimeUnit.SECONDS);
      } catch (TimeoutException pending) {
        requireQuorum();
        everySecond.run();
      } catch (ExecutionException failed) {
        throw failed.getCause() instanceof RuntimeException cause
            ? cause
            : new IllegalStateException(failed.getCause());
      } catch (InterruptedException stopping) {
        Thread.currentThread().interrupt();
        throw BackupLog.LOG.noQuorum();
      }
    }
  }
}
