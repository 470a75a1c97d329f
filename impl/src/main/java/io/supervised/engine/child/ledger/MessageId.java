package io.supervised.engine.child.ledger;

import java.util.UUID;

/**
 * Identifies a message or one occurrence of a reminder.
 *
 * @param stream random for each activation, so that a re-created or restored sender never reuses a number
 * @param sequence rises within the stream; a rollback leaves a gap. For an event, it also rises from one stream to the next.
 */
public record MessageId(UUID stream, long sequence) {}
