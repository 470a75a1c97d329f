package io.supervised.engine.segment.hosting;

import io.supervised.ClusterNode;
import io.supervised.Token;
import io.supervised.engine.base.thread.JvmShutdown;
import io.supervised.engine.child.bean.SupervisedBean;
import io.supervised.engine.core.member.Member;
import io.supervised.engine.registry.ChildEntry;
import io.supervised.engine.registry.DesiredState;
import io.supervised.engine.registry.Expiry;
import io.supervised.engine.registry.StoredSpec;
import io.supervised.engine.segment.DeclaredChild;
import io.supervised.engine.segment.Registrar.Reply;
import io.supervised.engine.segment.RestartBackoff;
import io.supervised.engine.segment.SegmentEnvironment;
import io.supervised.engine.segment.SegmentEvents;
import io.supervised.engine.segment.group.GroupDependencies;
import java.time.Duration;
import java.time.Instant;
import java.util.Arrays;
import java.util.HashSet;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ThreadLocalRandom;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Provides the supervisors of all segments with this node's identity and resources. For the thread of the segments. */
final class HostEnvironment implements SegmentEnvironment {

  private final SegmentServices shared;
  private final Set<Token> localGrants = new HashSet<>();
  private final Supplier<Optional<String>> memoryShortage;
  private @Nullable Member member; // this node at the last query
  private ClusterNode self = new ClusterNode("", new UUID(0, 0));
  private @Nullable StoredSpec last; // the specification of the last start
  private byte[] lastEncoded = {};

  HostEnvironment(SegmentServices shared, Supplier<Optional<String>> memoryShortage) {
    this.shared = shared;
    this.memoryShortage = memoryShortage;
  }

  @Override
  public ClusterNode self() {
    Member now = shared.state.get().self();
    if (!now.equals(member)) {
      member = now;
      self = now.asNode(); // one object for all children
    }
    return self;
  }

  @Override
  public Set<Token> localGrants() {
    return localGrants;
  }

  @Override
  public Instant now() {
    return Instant.now();
  }

  @Override
  public @Nullable Expiry expiry(String child, StoredSpec spec, long usedUntil) {
    return shared.expiry.atPassivation(child, spec, usedUntil);
  }

  @Override
  public boolean isIdleTooLong(ChildEntry entry) {
    return shared.expiry.isIdleTooLong(entry);
  }

  @Override
  public long expiryClock() {
    return shared.expiry.now();
  }

  @Override
  public double random() {
    return ThreadLocalRandom.current().nextDouble();
  }

  @Override
  public RestartBackoff backoff() {
    return shared.plan.backoff();
  }

  @Override
  public Duration tombstoneRetention() {
    return shared.plan.tombstoneRetention();
  }

  @Override
  public SegmentEvents events() {
    return shared.events;
  }

  @Override
  public Optional<DeclaredChild> declared(String child) {
    return shared.plan.declared().isEmpty() ? Optional.empty() : shared.plan.declaration(child);
  }

  @Override
  public Optional<SupervisedBean> bean(StoredSpec spec) {
    return shared.plan.bean(spec);
  }

  @Override
  public CompletionStage<Optional<DesiredState.Passivated>> identify(
      String child, Optional<StoredSpec> wanted) {
    return shared.threads.offload(() -> shared.plan.identify().apply(child, wanted));
  }

  @Override
  public boolean canRunHere(StoredSpec spec) {
    return shared.plan.beans().containsKey(spec.bean())
        && shared.plan.canRunHere().test(spec);
  }

  @Override
  public StoredSpec decode(byte[] spec) {
    if (last == null || !Arrays.equals(lastEncoded, spec)) {
      last = StoredSpec.decoded(spec);
      lastEncoded = spec;
    }
    return last;
  }

  @Override
  public Optional<GroupDependencies> groupDependencies(String child) {
    return shared.groups.roster().dependenciesOf(child, this::isMember);
  }

  private boolean isMember(ClusterNode node) {
    return shared.state.get().members().stream().map(Member::asNode).anyMatch(node::equals);
  }

  @Override
  public CompletionStage<Optional<String>> difference(StoredSpec existing, StoredSpec wanted) {
    return shared.threads.offload(() -> shared.plan.difference().apply(existing, wanted));
  }

  @Override
  public boolean isShuttingDown() {
    // after SIGTERM, a server may already have removed resources that children need
    return shared.state.get().heldSegments().leaving()
        || shared.shutdown.hasBegun()
        || JvmShutdown.hasBegun();
  }

  @Override
  public boolean stopsEarly(String child, StoredSpec spec) {
    return shared.shutdown.hasBegun()
        && bean(spec).filter(bean -> shared.shutdown.stops(child, bean)).isPresent();
  }

  @Override
  public Optional<Reply> memoryShortage() {
    return memoryShortage.get().map(Reply::overloaded);
  }

  @Override
  public boolean isPaused(String child) {
    return shared.pause.covers(child);
  }

  @Override
  public boolean isLatestRestore(UUID restore) {
    return shared.pause.isLatest(restore);
  }

  @Override
  public boolean isRestoring() {
    return shared.pause.incomplete().isPresent();
  }
}
