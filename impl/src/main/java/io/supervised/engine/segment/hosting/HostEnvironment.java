package io.supervised.engine.segment.hosting;

import io.supervised.ClusterNode;
import io.supervised.engine.child.activation.ChildHost;
import io.supervised.engine.child.bean.SupervisedBean;
import io.supervised.engine.core.member.Member;
import io.supervised.engine.registry.ChildEntry;
import io.supervised.engine.registry.DesiredState;
import io.supervised.engine.registry.Expiry;
import io.supervised.engine.registry.StoredSpec;
import io.supervised.engine.segment.DeclaredChild;
import io.supervised.engine.segment.RestartBackoff;
import io.supervised.engine.segment.SegmentEnvironment;
import io.supervised.engine.segment.SegmentEvents;
import io.supervised.engine.segment.group.GroupDependencies;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/** Provides the supervisors of all segments with this node's identity and resources. For the thread of the segments. */
final class HostEnvironment implements SegmentEnvironment {

  private final SegmentHost host;
  private @Nullable Member member; // this node at the last query
  private ClusterNode self = new ClusterNode("", new UUID(0, 0));
  private @Nullable StoredSpec last; // the specification of the last start

  HostEnvironment(SegmentHost host) {
    this.host = host;
  }

  @Override
  public ClusterNode self() {
    Member now = host.state().self();
    if (!now.equals(member)) {
      member = now;
      self = now.asNode(); // one object for all children
    }
    return self;
  }

  @Override
  public Instant now() {
    return Instant.now();
  }

  @Override
  public @Nullable Expiry expiry(String child, StoredSpec spec, long usedUntil) {
    Optional<Duration> limit = bean(spec).flatMap(SupervisedBean::expiry);
    if (limit.isEmpty()) {
      return null;
    }
    ChildHost children = host.children();
    long now = children.timerClock().nanoTime();
    long lastUse =
        children.find(child).map(live -> live.idleSince().orElse(now)).orElse(now);
    long idleSince =
        Math.min(usedUntil, expiryClock() - TimeUnit.NANOSECONDS.toMillis(now - lastUse));
    return new Expiry(idleSince + limit.get().toMillis(), idleSince);
  }

  /** An entity that a new release or setting retains for longer is activated instead, as is one that has missed a cron tick. A node without the bean cannot decide. */
  @Override
  public boolean hasExpired(ChildEntry passivated) {
    Expiry expiry = passivated.expiry();
    return expiry != null
        && expiry.due() <= expiryClock()
        && passivated
            .storedSpec()
            .flatMap(this::bean)
            .filter(bean -> !hasTickBefore(expiry.due(), bean, passivated))
            .flatMap(SupervisedBean::expiry)
            .filter(limit -> expiryClock() - expiry.idleSince() >= limit.toMillis())
            .isPresent();
  }

  private boolean hasTickBefore(long time, SupervisedBean bean, ChildEntry entry) {
    return !entry.history().ticks().isEmpty()
        && bean.crons().stream()
            .flatMap(
                cron -> cron.dueTime(entry.history().ticks(), host.children().startedAt()).stream())
            .anyMatch(tick -> tick.toEpochMilli() < time);
  }

  @Override
  public long expiryClock() {
    return host.children().deliveries().clock().millis();
  }

  @Override
  public double random() {
    return ThreadLocalRandom.current().nextDouble();
  }

  @Override
  public RestartBackoff backoff() {
    return host.plan().backoff();
  }

  @Override
  public Duration tombstoneRetention() {
    return host.plan().tombstoneRetention();
  }

  @Override
  public SegmentEvents events() {
    return host.events();
  }

  @Override
  public Optional<DeclaredChild> declared(String child) {
    return host.reader().declared(child);
  }

  @Override
  public Optional<SupervisedBean> bean(StoredSpec spec) {
    return Optional.ofNullable(host.plan().beans().get(spec.bean()));
  }

  @Override
  public CompletionStage<Optional<DesiredState.Passivated>> identify(
      String child, Optional<StoredSpec> wanted) {
    return host.threads().offload(() -> host.plan().identify().apply(child, wanted));
  }

  @Override
  public boolean canRunHere(StoredSpec spec) {
    return host.plan().beans().containsKey(spec.bean())
        && host.plan().canRunHere().test(spec);
  }

  @Override
  public StoredSpec intern(StoredSpec spec) {
    if (last == null || !last.equals(spec)) {
      last = spec;
    }
    return last;
  }

  @Override
  public Optional<GroupDependencies> groupDependencies(String child) {
    return host.groups().dependenciesOf(child, this::isMember);
  }

  private boolean isMember(ClusterNode node) {
    return host.state().members().stream().map(Member::asNode).anyMatch(node::equals);
  }

  @Override
  public CompletionStage<Optional<String>> difference(StoredSpec existing, StoredSpec wanted) {
    return host.threads().offload(() -> host.plan().difference().apply(existing, wanted));
  }

  @Override
  public boolean isShuttingDown() {
    return host.state().heldSegments().leaving() || isJvmShuttingDown();
  }

  /** After SIGTERM, a server may already have removed resources that children need. */
  private static boolean isJvmShuttingDown() {
    Thread probe = new Thread(() -> {}, "supervised-probe");
    try {
      Runtime.getRuntime().addShutdownHook(probe);
      Runtime.getRuntime().removeShutdownHook(probe);
      return false;
    } catch (IllegalStateException shuttingDown) {
      return true;
    }
  }

  @Override
  public Optional<String> memoryShortage() {
    return host.memoryShortage();
  }
}
