package io.supervised.engine.core.state;

import io.supervised.engine.core.member.NodeId;
import java.util.Arrays;
import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.ToLongFunction;
import org.jspecify.annotations.Nullable;

/** An immutable time for each node. Every message updates one, so an update shares the index and copies only an array. */
public final class NodeTimes {

  static final NodeTimes NONE = of(List.of(), node -> 0);

  private final Map<NodeId, Integer> index;
  private final long[] times;

  private NodeTimes(Map<NodeId, Integer> index, long[] times) {
    this.index = index;
    this.times = times;
  }

  static NodeTimes of(Collection<NodeId> nodes, ToLongFunction<NodeId> time) {
    Map<NodeId, Integer> index = new HashMap<>();
    nodes.forEach(node -> index.put(node, index.size()));
    return new NodeTimes(index, nodes.stream().mapToLong(time).toArray());
  }

  public Set<NodeId> nodes() {
    return Collections.unmodifiableSet(index.keySet());
  }

  long getOrDefault(NodeId node, long otherwise) {
    Integer at = index.get(node);
    return at == null ? otherwise : times[at];
  }

  NodeTimes with(NodeId node, long time) {
    Map<NodeId, Integer> positions = index;
    Integer at = index.get(node);
    if (at == null) {
      at = times.length;
      positions = new HashMap<>(index);
      positions.put(node, at);
    }
    long[] changed = Arrays.copyOf(times, positions.size());
    changed[at] = time;
    return new NodeTimes(positions, changed);
  }

  private Map<NodeId, Long> asMap() {
    Map<NodeId, Long> all = new HashMap<>();
    index.forEach((node, at) -> all.put(node, times[at]));
    return all;
  }

  @Override
  public boolean equals(@Nullable Object other) {
    return other instanceof NodeTimes that && asMap().equals(that.asMap());
  }

  @Override
  public int hashCode() {
    return asMap().hashCode();
  }
}
