package io.supervised.event;

/**
 * Describes a child that exceeded its restart limit.
 *
 * @param child its last activation
 * @param reason the class and message of the last exception (at most 500 characters), or a note
 *     that the work loop returned
 * @param restarts the number of restarts since the child was last started explicitly
 */
public record GivenUpEvent(ChildEvent child, String reason, long restarts) {}
