package io.supervised.engine.segment.command;

import static org.assertj.core.api.Assertions.assertThat;

import io.supervised.Restart;
import io.supervised.RestartLimit;
import io.supervised.Strategy;
import io.supervised.engine.child.bean.BeanBuilder;
import io.supervised.engine.child.bean.BeanPolicy;
import io.supervised.engine.child.bean.GroupPosition;
import io.supervised.engine.child.bean.InstanceFactory;
import io.supervised.engine.child.bean.Policies;
import io.supervised.engine.child.bean.SupervisedBean;
import io.supervised.engine.registry.StoredSpec;
import io.supervised.engine.segment.RestartBackoff;
import io.supervised.engine.testing.LogCapture;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class UnreachableLimitsTest {

  private final LogCapture log = new LogCapture();

  @AfterEach
  void close() {
    log.close();
  }

  private static StoredSpec spec(Restart restart, int maxRestarts, long windowMillis) {
    RestartLimit limit = new RestartLimit(maxRestarts, Duration.ofMillis(windowMillis));
    return new StoredSpec("job", restart, limit, 0, StoredSpec.ANYWHERE, new byte[0]);
  }

  /** The shortest delays are 50, 100, 200, 400, 800, 1600, 3200 and then 5000 ms. */
  @ParameterizedTest
  @CsvSource({
    "PERMANENT, -1, 5000, 0",
    "PERMANENT, 0, 1, 0",
    "PERMANENT, 3, 5000, 0",
    "PERMANENT, 6, 5000, 0",
    "PERMANENT, 7, 5000, 1",
    "PERMANENT, 7, 6350, 1",
    "PERMANENT, 7, 6351, 0",
    "TRANSIENT, 10, 5000, 1",
    "TEMPORARY, 10, 5000, 0",
    "PERMANENT, 10, 60000, 0",
    "PERMANENT, 1000, 3600000, 1"
  })
  void only_a_limit_that_the_shortest_delays_outlast_is_reported_and_only_once(
      Restart restart, int maxRestarts, long windowMillis, int warnings) {
    UnreachableLimits limits = new UnreachableLimits(RestartBackoff.DEFAULT, List.of());
    limits.check(spec(restart, maxRestarts, windowMillis));
    limits.check(spec(restart, maxRestarts, windowMillis));
    assertThat(log.with("SUPV08823")).hasSize(warnings);
  }

  @Test
  void the_children_of_a_group_reach_a_limit_together() {
    SupervisedBean pair = BeanBuilder.from(
            SupervisedBean.of("job", Object.class, InstanceFactory.of(Object::new)))
        .withInstances(2)
        .withPolicy(Policies.withGroupPosition(
            BeanPolicy.DEFAULT, new GroupPosition("jobs", Strategy.ONE_FOR_ONE, 0)))
        .build();
    UnreachableLimits limits = new UnreachableLimits(RestartBackoff.DEFAULT, List.of(pair));
    limits.check(spec(Restart.PERMANENT, 13, 5000));
    assertThat(log.with("SUPV08823")).isEmpty();
    limits.check(spec(Restart.PERMANENT, 14, 5000));
    assertThat(log.with("SUPV08823")).hasSize(1);
  }
}
