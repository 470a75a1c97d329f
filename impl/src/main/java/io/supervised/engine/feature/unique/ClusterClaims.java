package io.supervised.engine.feature.unique;

import io.supervised.engine.base.thread.Waits;
import io.supervised.engine.child.bean.SupervisedBean;
import io.supervised.engine.child.executor.ChildThreads;
import io.supervised.engine.core.State;
import io.supervised.engine.feature.query.IndexedTypes;
import io.supervised.engine.feature.query.QueryRunner;
import io.supervised.engine.feature.query.QuerySource;
import io.supervised.engine.node.schedule.NodeLifecycle;
import io.supervised.engine.registry.ChildRegistry;
import io.supervised.engine.segment.Registrar.Kind;
import io.supervised.engine.segment.Registrar.Reply;
import io.supervised.engine.segment.RegistrarNames;
import io.supervised.engine.segment.command.RegistrarClient.RegistrarCommand;
import io.supervised.engine.segment.hosting.SegmentHost;
import io.supervised.engine.segment.registrar.SegmentPart;
import java.lang.reflect.Field;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.function.Function;
import java.util.function.IntConsumer;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** Takes claims at the registrars of their segments, and finds the holders of values by queries. Thread-safe. */
public final class ClusterClaims implements ClaimCluster {

  /** For how long a segment leaves the storing of a release to its next claim. */
  private static final long LINGER_MILLIS = 1_000;

  private final Set<Integer> lingering = ConcurrentHashMap.newKeySet();
  private final QueryRunner queries;
  private final Function<Claim, CompletionStage<Boolean>> hasEnded;
  private final Executor blocking;

  /** All that are indexed, because a field may be unique only in the release of a participant. */
  private final List<FieldValues> fields = new ArrayList<>();

  private ClusterClaims(
      QueryRunner queries,
      List<SupervisedBean> beans,
      Function<Claim, CompletionStage<Boolean>> hasEnded,
      Executor blocking) {
    this.queries = queries;
    this.hasEnded = hasEnded;
    this.blocking = blocking;
    IndexedTypes.forEach(queries.configuration(), beans, (prefix, bean) -> {
      QuerySource source =
          new QuerySource(bean, prefix, () -> queries, Optional.empty(), any -> {});
      for (int at = 0; at < source.fields().schema().fields().size(); at++) {
        fields.add(new FieldValues(source, at));
      }
    });
  }

  /**
   * Connects unique values to a node that has queries.
   *
   * @param hasEnded asks the owner of a claim whether it has replicated the outcome of its attempt
   */
  public static ClaimCluster install(
      QueryRunner queries,
      List<SupervisedBean> beans,
      Supplier<State> state,
      ChildThreads threads,
      SegmentHost segments,
      ChildRegistry registry,
      NodeLifecycle lifecycle,
      Function<Claim, CompletionStage<Boolean>> hasEnded) {
    Executor blocking = threads.internalCallbacks();
    ClusterClaims claims = new ClusterClaims(queries, beans, hasEnded, blocking);
    IntConsumer listLater = segment -> claims.listLater(segment, threads);
    segments.addPart(
        SegmentPart.Claims.class, segment -> new SegmentClaims(segment, registry, listLater));
    DuplicateSearch duplicates = new DuplicateSearch(state, claims, blocking);
    if (duplicates.isNeeded()) {
      lifecycle.every(DuplicateSearch.INTERVAL, duplicates::check);
      lifecycle.reports(duplicates::problems);
    }
    return claims;
  }

  List<FieldValues> uniqueFields() {
    return fields.stream()
        .filter(field -> field.source().fields().isUnique(field.position()))
        .toList();
  }

  @Override
  public void checkAvailable(String field) {
    if (queries.configuration().ownership().available()) {
      throw UniqueLog.LOG.needsSingleOwner(field);
    }
  }

  @Override
  public Optional<? extends Field> field(String entity, String name) {
    List<FieldValues> own = fields.stream()
        .filter(
            field -> entity.startsWith(field.prefix()) && !field.description().collection())
        .toList();
    return Stream.concat(
            own.stream().filter(field -> field.description().name().equals(name)),
            own.stream().filter(field -> field.description().formerNames().contains(name)))
        .findFirst();
  }

  private int segments() {
    return queries.configuration().cluster().segments();
  }

  @Override
  public int segmentOf(int slot) {
    return slot % segments();
  }

  @Override
  public Duration deadline() {
    return queries.configuration().calls().deadline();
  }

  @Override
  public CompletableFuture<List<Claim>> take(
      int segment, Collection<Claim> claims, Duration deadline) {
    return send(segment, new ClaimRequest.Take(claims), deadline);
  }

  @Override
  public void release(int segment, Collection<Claim> claims) {
    var _ = sendQuietly(segment, new ClaimRequest.Drop(List.copyOf(claims)));
  }

  private void listLater(int segment, ChildThreads threads) {
    Runnable list = () -> {
      lingering.remove(segment);
      var _ = sendQuietly(segment, new ClaimRequest.ListAll());
    };
    if (lingering.add(segment)) {
      var _ = threads.trySchedule(list, LINGER_MILLIS);
    }
  }

  /** Changes the thread, because the caller may be the thread of the segments. */
  private CompletableFuture<Void> sendQuietly(int segment, ClaimRequest request) {
    return CompletableFuture.completedFuture(request)
        .thenComposeAsync(same -> send(segment, same, deadline()), blocking)
        .handle((none, failure) -> {
          if (failure != null) {
            UniqueLog.LOG.debugf(failure, "claims of segment %d are dropped later", segment);
          }
          return null;
        });
  }

  @Override
  public CompletableFuture<Void> releaseIfEnded(Claim claim) {
    return hasEnded
        .apply(claim)
        .thenCompose(ended -> ended
            ? sendQuietly(segmentOf(claim.slot()), new ClaimRequest.Drop(List.of(claim)))
            : CompletableFuture.<Void>completedFuture(null))
        .toCompletableFuture();
  }

  /** Whether one of two holders is only just taking a value from the other, as in a unit that is half applied. Blocks. */
  boolean isChangingHands(Field field, String key, List<String> holders) {
    int slot = ValueCheck.slotOf(field, key);
    return Waits.join(send(segmentOf(slot), new ClaimRequest.ListAll(), deadline())).stream()
            .anyMatch(claim -> claim.slot() == slot && holders.contains(claim.owner()))
        || !holders.equals(field.holders(List.of(key), 2, deadline()));
  }

  /** Drops the claims that failures have left behind. Blocks. */
  void dropAbandoned() {
    for (int segment = 0; segment < segments(); segment++) {
      for (Claim claim : Waits.join(send(segment, new ClaimRequest.ListAll(), deadline()))) {
        var _ = releaseIfEnded(claim);
      }
    }
  }

  private CompletableFuture<List<Claim>> send(
      int segment, ClaimRequest request, Duration deadline) {
    return queries
        .registrars()
        .within(deadline)
        .send(new RegistrarCommand<Reply>(
            "The claim of a unique value in segment " + segment,
            RegistrarNames.of(segment),
            request::sendTo,
            reply -> reply.kind() == Kind.UNSETTLED))
        .thenApply(ClaimRequest::decodeReply);
  }
}
