package io.supervised.engine.call.frame;

import io.supervised.engine.core.member.NodeId;

/**
 * A frame with its addresses, sequence number and timestamp.
 *
 * @param from the sending incarnation
 * @param to the receiving incarnation
 * @param number the sequence number among the frames from this sender to this receiver
 * @param stamp when it was sent, by the sender's monotonic clock, in nanoseconds
 */
public record Envelope(NodeId from, NodeId to, long number, long stamp, CallFrame frame) {}
