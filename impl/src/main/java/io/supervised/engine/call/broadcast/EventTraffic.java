package io.supervised.engine.call.broadcast;

import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

/**
 * The events that are in flight on one node, for a test that waits until all are handled. Reading it is not atomic, so a cluster is idle
 * only if two readings in a row are idle and equal.
 *
 * @param busy the observing classes and the peers whose queues are being worked on
 * @param sent the number of events in each stream from this node that has recently carried one
 * @param received the same for the streams to this node
 * @param counts change with each event
 */
public record EventTraffic(
    Set<String> busy, Map<Long, Long> sent, Map<Long, Long> received, Broadcaster.Counts counts) {

  /** Whether no event is queued, in transit between these nodes, or being observed. */
  public static boolean isIdle(List<EventTraffic> nodes) {
    return busy(nodes).findAny().isEmpty()
        && nodes.stream()
            .flatMap(sender -> sender.sent.entrySet().stream())
            .allMatch(stream -> nodes.stream()
                .anyMatch(
                    node -> node.received.getOrDefault(stream.getKey(), 0L) >= stream.getValue()));
  }

  public static Stream<String> busy(List<EventTraffic> nodes) {
    return nodes.stream().flatMap(node -> node.busy.stream()).distinct();
  }
}
