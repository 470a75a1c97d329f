package io.supervised.engine.node.recovery;

import io.supervised.SupervisedException;
import io.supervised.engine.child.bean.SupervisedBean;
import io.supervised.engine.core.state.HeldSegments;
import io.supervised.engine.node.log.EngineLog;
import io.supervised.engine.registry.ChildEntry;
import io.supervised.engine.registry.ChildRegistry;
import io.supervised.engine.registry.RegistryKey;
import io.supervised.engine.segment.hosting.HostedSegment;
import io.supervised.engine.segment.hosting.SegmentHost;
import io.supervised.spi.Sweep;
import io.supervised.spi.SweptBy;
import java.lang.reflect.Constructor;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.CompletionStage;

/** Runs the {@link Sweep} that a bean declares, on the segments of this node. For one thread at a time. */
public final class BeanSweep {

  /** The period of {@link #proceed}. */
  public static final Duration INTERVAL = Duration.ofSeconds(1);

  private final String bean;
  private final Sweep sweep;
  private final SegmentHost segments;
  private final ChildRegistry registry;
  private final InstantSource clock;

  /** The bean must have {@link SweptBy}. */
  public BeanSweep(
      SupervisedBean bean, SegmentHost segments, ChildRegistry registry, InstantSource clock) {
    this.bean = bean.name();
    this.sweep = create(bean.type().getAnnotation(SweptBy.class).value(), clock.instant());
    this.segments = segments;
    this.registry = registry;
    this.clock = clock;
  }

  private static Sweep create(Class<? extends Sweep> type, Instant now) {
    try {
      Constructor<? extends Sweep> constructor = type.getDeclaredConstructor(Instant.class);
      constructor.setAccessible(true);
      return constructor.newInstance(now);
    } catch (ReflectiveOperationException unusable) {
      throw EngineLog.LOG.sweepNotCreated(type.getName(), unusable);
    }
  }

  /** Blocks. */
  public void proceed() {
    if (!segments.pause().isInEffect()) {
      sweep.proceed(
          clock.instant(),
          () -> segments.held().stream().<Sweep.Segment>map(Held::new).toList());
    }
  }

  private final class Held implements Sweep.Segment {

    private final HostedSegment segment;

    Held(HostedSegment segment) {
      this.segment = segment;
    }

    @Override
    public List<String> idleChildren() {
      if (segment.number == HeldSegments.LOCAL || !segment.mayWrite()) {
        return List.of();
      }
      List<String> found = new ArrayList<>();
      try {
        registry.listings().in(segment.number, List.of(bean)).forEach((key, entry) -> {
          if (isIdle(entry)) {
            found.add(RegistryKey.name(key));
          }
        });
        return Collections.unmodifiableList(found);
      } catch (SupervisedException unavailable) {
        EngineLog.LOG.debugf(unavailable, "'%s' in segment %d not swept", bean, segment.number);
        return List.of();
      }
    }

    private boolean isIdle(ChildEntry entry) {
      return entry.isPassivated()
          && entry.work().isNone()
          && entry.storedSpec().filter(spec -> spec.bean().equals(bean)).isPresent();
    }

    @Override
    public CompletionStage<?> activate(String child) {
      return segments.change(child, holder -> holder.wake(child));
    }
  }
}
