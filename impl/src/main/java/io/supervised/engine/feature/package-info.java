/**
 * The capabilities that are built on the supervisor: queries, unique values, units of work, watches and the outbox. Each attaches
 * itself to the components that {@code FeatureWiring} passes to it, and no lower area names its classes. Units use
 * unique values, which use queries.
 *
 * <p>Their code runs on the threads of the calls and segments that it serves. Only watches and the outbox have threads,
 * {@code watch} and {@code outbox}.
 *
 * <p>To follow a behaviour, read these classes in order:
 *
 * <ul>
 *   <li>Queries (docs/internals/design/queries.md#queries): {@code query.Query}, {@code query.QueryRunner},
 *       {@code query.IndexedFields}, {@code query.StoredEntities}, {@code index.Selections},
 *       {@code index.IndexKeys}, {@code query.EntityScan}, {@code query.IndexTable}, {@code query.IndexWriter},
 *       {@code query.IndexAudit}.
 *   <li>{@code await} and {@code watch} (docs/internals/design/queries.md#watches): {@code watch.Watch},
 *       {@code watch.SharedReads}, {@code watch.VersionFilter}, {@code watch.SharedWaits},
 *       {@code watch.WatchedChildren}, {@code watch.VersionReader}.
 *   <li>Unique values (docs/internals/design/entities.md#unique-values): {@code unique.UniqueKeys},
 *       {@code unique.ClaimingCall}, {@code unique.UniqueValues}, {@code unique.ValueCheck},
 *       {@code unique.ClusterClaims}, {@code unique.SegmentClaims}, {@code unique.DuplicateSearch}.
 *   <li>Units of work (docs/internals/design/units.md): {@code unit.UnitProtocol},
 *       {@code unit.UnitRoles}, {@code unit.Coordinator}, {@code unit.Retries}, {@code unit.UnitScope},
 *       {@code unit.JoiningFilter}, {@code unit.Participant}, {@code mailbox.Reservation}, {@code commit.UnitLock},
 *       {@code unit.Decisions}, {@code unit.ChildUnits}, {@code unit.BeanUnit}, {@code unit.OptimisticReads},
 *       {@code unit.CostlyLookups}.
 *   <li>The outbox (docs/internals/design/jobs.md#requests-in-jta-transactions): {@code outbox.LibraryOutbox},
 *       {@code outbox.OutboxSender}, {@code outbox.Handoffs}, {@code outbox.OutboxSweep}, {@code outbox.NodeOutbox}.
 * </ul>
 */
@NullMarked
package io.supervised.engine.feature;

import org.jspecify.annotations.NullMarked;
