package io.supervised.engine.core.state;

import io.supervised.engine.core.member.Epoch;
import io.supervised.engine.core.member.NodeId;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The holder of each segment as the leader last published it. It is only a hint, because the holder itself is authoritative.
 *
 * @param holders null where a segment has none at the moment
 */
public record SegmentRoutes(@Nullable Epoch epoch, long version, List<@Nullable NodeId> holders) {

  /** No table has been received. */
  public static final SegmentRoutes NONE = new SegmentRoutes(null, 0, List.of());

  public SegmentRoutes {
    holders = Collections.unmodifiableList(new ArrayList<>(holders));
  }

  /** Whether a leader has published a table. */
  public boolean isPublished() {
    return epoch != null;
  }

  public Optional<NodeId> holder(int segment) {
    return segment < holders.size() ? Optional.ofNullable(holders.get(segment)) : Optional.empty();
  }

  /** The version published in this epoch, or 0. */
  public long versionIn(Epoch number) {
    return number.equals(epoch) ? version : 0;
  }

  /** Whether the leader of the same or a later epoch published this table after the other one. */
  public boolean isNewerThan(SegmentRoutes other) {
    if (epoch == null || other.epoch == null) {
      return epoch != null;
    }
    int order = epoch.compareTo(other.epoch);
    return order > 0 || (order == 0 && version > other.version);
  }
}
