package io.supervised.engine.segment;

import io.supervised.Token;
import io.supervised.engine.child.KeptSchedule;
import io.supervised.engine.child.entity.Succession;
import io.supervised.engine.registry.StoredSpec;
import java.time.Instant;
import java.util.Map;
import java.util.UUID;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * A request to start a child.
 *
 * @param index number among its bean's instances, from 0
 * @param startId operation by which it was started, zero if its bean declares it
 * @param ticks as in its {@code ChildPlan}; for any thread
 * @param hasState whether the store is known to have a state of the child
 * @param usedUntil as in the history of its entry
 * @param replacedAt as in its {@code ChildPlan}
 * @param schedule as in its {@code ChildPlan}
 * @param aheadOfEntry whether the new instance has to {@linkplain Activation#awaitEntry wait for its entry}
 * @param succession what the previous activation has offered to this one; usually null
 * @param activation fences and numbers the writes of its states; for the thread of the segments
 */
public record StartRequest(
    String child,
    int index,
    StoredSpec spec,
    Token token,
    UUID startId,
    Supplier<Map<String, Instant>> ticks,
    boolean hasState,
    long usedUntil,
    long replacedAt,
    @Nullable Succession succession,
    KeptSchedule schedule,
    boolean aheadOfEntry,
    Activation activation) {}
