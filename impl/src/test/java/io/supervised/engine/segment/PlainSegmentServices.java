package io.supervised.engine.segment;

import io.supervised.Token;
import io.supervised.engine.child.bean.SupervisedBean;
import io.supervised.engine.child.entity.EntityRecord;
import io.supervised.engine.child.state.StateRevisions;
import io.supervised.engine.codec.snapshot.Snapshot;
import io.supervised.engine.registry.ChildEntry;
import io.supervised.engine.registry.DesiredState;
import io.supervised.engine.registry.Expiry;
import io.supervised.engine.registry.StoredSpec;
import io.supervised.engine.registry.TombstoneHorizon;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** The services of a segment that has neither entities nor a store. */
interface PlainSegmentServices extends SegmentStorage, SegmentChildren, SegmentEnvironment {

  @Override
  default boolean mayDeleteAtOnce(String child, UUID startId) {
    return false;
  }

  @Override
  default void putWithMark(String child, ChildEntry tombstone, ChildEntry mark) {
    throw new IllegalStateException("the state of '" + child + "' must follow its tombstone");
  }

  @Override
  default void purgePages(List<String> children, TombstoneHorizon horizon) {}

  @Override
  default String horizonName() {
    return TombstoneHorizon.NAME;
  }

  @Override
  default CompletionStage<Optional<ChildEntry>> lookUp(String name) {
    return CompletableFuture.completedFuture(Optional.empty());
  }

  @Override
  default CompletionStage<Optional<Snapshot>> readCommitted(String child, ChildEntry entry) {
    return CompletableFuture.completedStage(Optional.empty());
  }

  @Override
  default <P> P part(Class<P> type) {
    throw new UnsupportedOperationException("has no parts");
  }

  @Override
  default CompletionStage<Boolean> findUnits(String child, StoredSpec spec, UUID startId) {
    return CompletableFuture.completedStage(false);
  }

  @Override
  default boolean evicts() {
    return false;
  }

  @Override
  default boolean isArchived() {
    return false;
  }

  @Override
  default boolean mayArchive(String child) {
    return false;
  }

  @Override
  default CompletionStage<Boolean> archive(String child, ChildEntry entry) {
    return CompletableFuture.completedStage(false);
  }

  @Override
  default boolean isSettled(String name) {
    return false;
  }

  @Override
  default void passivated(String name, ChildEntry entry) {}

  @Override
  default boolean claimRows(String child, StoredSpec spec) {
    return false;
  }

  @Override
  default boolean hasPlainState(StoredSpec spec) {
    return false;
  }

  @Override
  default void announceLater(String child) {}

  @Override
  default CompletionStage<Optional<String>> whyUnsaved(String child) {
    return CompletableFuture.completedFuture(Optional.empty());
  }

  @Override
  default EntityRecord recordOf(String child, Token token) {
    return EntityRecord.RETAINED;
  }

  @Override
  default boolean mayBeInUnit(String child, Token token) {
    return false;
  }

  @Override
  default boolean announcesEnd(StoredSpec spec) {
    return false;
  }

  @Override
  default void endNotAnnounced(String child) {}

  @Override
  default void expire(String child, Token token) {}

  @Override
  default boolean deliversEvents(String child) {
    return false;
  }

  @Override
  default boolean cannotStart(String child) {
    return false;
  }

  @Override
  default boolean mayHaveMessages(String child, Token token) {
    return false;
  }

  @Override
  default boolean hasFailedToStart(String child) {
    return false;
  }

  @Override
  default boolean hasJustFailed(String child) {
    return false;
  }

  @Override
  default boolean hasEvents(String child) {
    return false;
  }

  @Override
  default boolean closeForEvents(String child, Token token) {
    return true;
  }

  @Override
  default CompletionStage<Boolean> commitTermination(
      String child, Token token, boolean awaited, boolean forced, Runnable begins) {
    return CompletableFuture.completedStage(false);
  }

  @Override
  default BooleanSupplier committedEnd(String child, Token token) {
    return () -> false;
  }

  @Override
  default <T> CompletionStage<T> betweenCalls(String child, Supplier<CompletionStage<T>> decision) {
    return decision.get();
  }

  @Override
  default void expireLater(String child, ChildEntry passivated) {}

  @Override
  default Optional<SupervisedBean> bean(StoredSpec spec) {
    return Optional.empty();
  }

  @Override
  default CompletionStage<Optional<DesiredState.Passivated>> identify(
      String child, Optional<StoredSpec> wanted) {
    return CompletableFuture.completedFuture(Optional.empty());
  }

  @Override
  default @Nullable Expiry expiry(String child, StoredSpec spec, long usedUntil) {
    return null;
  }

  @Override
  default boolean isIdleTooLong(ChildEntry entry) {
    return false;
  }

  @Override
  default long expiryClock() {
    return now().toEpochMilli();
  }

  @Override
  default StoredSpec decode(byte[] spec) {
    return StoredSpec.decoded(spec);
  }

  @Override
  default Optional<Registrar.Reply> memoryShortage() {
    return Optional.empty();
  }

  @Override
  default boolean stopsEarly(String child, StoredSpec spec) {
    return false;
  }

  @Override
  default boolean isPaused(String child) {
    return false;
  }

  @Override
  default boolean isLatestRestore(UUID restore) {
    return true;
  }

  @Override
  default boolean isRestoring() {
    return false;
  }

  @Override
  default Set<Token> localGrants() {
    return new HashSet<>();
  }

  @Override
  default Optional<StateRevisions.Revision> revisionOf(String child) {
    return Optional.empty();
  }
}
