/**
 * Qualifiers and payloads of the CDI events for nodes, quorum and children.
 *
 * <p>A supervisor thread delivers events in order to synchronous and asynchronous observers. An
 * observer in a supervised bean runs through the mailbox of each local child. An exception of one
 * observer is logged and does not affect the others. Because observers are notified individually,
 * some containers provide no {@code EventMetadata} when an event has several synchronous observers.
 *
 * <p>A blocked synchronous observer delays only later events; after 10 seconds its stack trace is
 * logged. Above 100,000 queued events, child events are dropped, and above 110,000 node events too.
 * Both cases are logged.
 *
 * <p>An observer in a supervised bean must be synchronous, and have the event as its only parameter. After a failover,
 * a move or a restart, the child receives the node events that it has missed, in order. Its last events can arrive
 * again, except one whose observer has thrown. After a restart of all nodes with a store, it receives
 * {@link io.supervised.event.NodeDown} for the former members, and then {@link io.supervised.event.NodeUp} for the new
 * ones. A node remembers its last 64 changes of membership; of earlier ones, the child receives only the net result.
 * Each node event costs one write for each child that observes node events.
 */
@NullMarked
package io.supervised.event;

import org.jspecify.annotations.NullMarked;
