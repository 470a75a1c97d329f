package io.supervised.engine.segment;

import io.supervised.ClusterNode;
import io.supervised.Token;
import io.supervised.engine.child.bean.SupervisedBean;
import io.supervised.engine.registry.ChildEntry;
import io.supervised.engine.registry.DesiredState;
import io.supervised.engine.registry.Expiry;
import io.supervised.engine.registry.StoredSpec;
import io.supervised.engine.registry.history.EntityFacts;
import io.supervised.engine.segment.group.GroupDependencies;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CompletionStage;
import org.jspecify.annotations.Nullable;

/** The identity, settings, beans and clock of the node, which all its segments share. No method blocks. */
public interface SegmentEnvironment {

  /** The backoff for restarts. */
  RestartBackoff backoff();

  /** A random number from 0 to 1. */
  double random();

  /** The listener for the lifecycle events of children. */
  SegmentEvents events();

  /** The minimum time for which a tombstone is retained. */
  Duration tombstoneRetention();

  /** The declaration of a child by a bean of this node; empty if no bean declares it. */
  Optional<DeclaredChild> declared(String child);

  /**
   * Compares two specifications by value, which may be slow. Yields the existing one as text if they differ, and empty
   * if they are equal. Completed on the thread of the segments.
   */
  CompletionStage<Optional<String>> difference(StoredSpec existing, StoredSpec wanted);

  /** The bean of a child, if this node has it. */
  Optional<SupervisedBean> bean(StoredSpec spec);

  /**
   * Reconstructs the identity of a {@link ChildEntry#isLegacyPassivation legacy passivation}; empty if that is
   * impossible. Completed on the thread of the segments.
   *
   * @param wanted the specification that a caller expects, if any
   */
  CompletionStage<Optional<DesiredState.Passivated>> identify(
      String child, Optional<StoredSpec> wanted);

  /**
   * The expiry of a child that is being passivated without pending deliveries; null unless it is an entity that expires.
   *
   * @param usedUntil as in its {@link EntityFacts}
   */
  @Nullable
  Expiry expiry(String child, StoredSpec spec, long usedUntil);

  /** Whether the last use that an entry records lies further back than the expiry time of its entity. */
  boolean isIdleTooLong(ChildEntry entry);

  /** The time by which entities expire, in epoch milliseconds. A test can advance it. */
  long expiryClock();

  /** Whether a child with this specification may run on this node at all. */
  boolean canRunHere(StoredSpec spec);

  /**
   * Decodes a specification, unless this node already has it: most children of a bean have the same one.
   */
  StoredSpec decode(byte[] spec);

  /** The child's ties to the rest of its group, if it belongs to one. */
  Optional<GroupDependencies> groupDependencies(String child);

  /** Whether this node is shutting down, so that resources that children need may be gone. */
  boolean isShuttingDown();

  /** Whether a child must stop before its segment closes, because this node shuts down and no other takes it. */
  boolean stopsEarly(String child, StoredSpec spec);

  ClusterNode self();

  /** The modifiable set of the grants under which this node has had its per-node children since its start. */
  Set<Token> localGrants();

  Instant now();

  /** The refusal of new children, if a node is near its heap limit. */
  Optional<Registrar.Reply> memoryShortage();

  /** Whether a child must not run until the restore of a backup is complete. */
  boolean isPaused(String child);

  /** False if another restore has begun since that one. */
  boolean isLatestRestore(UUID restore);

  /** Whether the restore of a backup is running or was interrupted. */
  boolean isRestoring();
}
