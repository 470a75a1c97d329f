package io.supervised.engine.child;

import io.supervised.engine.child.bean.CronMethod;
import io.supervised.engine.child.bean.SupervisedBean;
import io.supervised.engine.child.bean.TimerPause;
import io.supervised.engine.child.state.StateWriter;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;

/**
 * The parameters of an activation.
 *
 * @param name the cluster-wide name, prefixed with the supervisor's name and a colon if the supervisor is named
 * @param supervisor the name of its supervisor, empty if that has none
 * @param segment the segment that the child belongs to
 * @param bean the bean of which it is an instance
 * @param index number among the bean's instances, from 0
 * @param arguments reads its start arguments; may throw {@link io.supervised.SerializationException}
 * @param stopTimeout how long it may take to stop
 * @param state reads and writes its replicated state
 * @param ticks reads the current ticks of its entry: the time up to which those of each {@link CronMethod} are over, and each {@link TimerPause}
 * @param existsByState whether it is an entity that exists only once a {@code @Creates} method or a unit of work has written its state
 * @param usedUntil a time after which earlier activations have not been used, in epoch milliseconds; {@link Long#MAX_VALUE} if none is known
 * @param replacedAt when it has replaced an earlier child of its name, in epoch milliseconds; negative unless recent
 * @param schedule what its last activation on this node has left
 */
public record ChildPlan(
    String name,
    String supervisor,
    int segment,
    SupervisedBean bean,
    int index,
    Supplier<List<Object>> arguments,
    Duration stopTimeout,
    StateWriter state,
    Supplier<Map<String, Instant>> ticks,
    boolean existsByState,
    long usedUntil,
    long replacedAt,
    KeptSchedule schedule) {

  /** The name of the child within its supervisor. */
  public String localName() {
    return supervisor.isEmpty() ? name : name.substring(supervisor.length() + 1);
  }
}
