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
 */
@NullMarked
package io.supervised.event;

import org.jspecify.annotations.NullMarked;
