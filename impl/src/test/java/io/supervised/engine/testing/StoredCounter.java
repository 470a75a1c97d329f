package io.supervised.engine.testing;

import static io.supervised.engine.testing.TestTimeouts.SOON;

import io.supervised.Durability;
import io.supervised.ReadOnly;
import io.supervised.Stateful;
import io.supervised.engine.ClusterSupervisor;
import io.supervised.engine.child.bean.BeanBuilder;
import io.supervised.engine.child.bean.BeanPolicy;
import io.supervised.engine.child.bean.InstanceFactory;
import io.supervised.engine.child.bean.OnDemand;
import io.supervised.engine.child.bean.SupervisedBean;
import io.supervised.engine.child.state.StateRules;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;

/** A counter that starts on demand, for tests of the store. */
public class StoredCounter implements Stateful<Integer> {

  private int count;

  public static SupervisedBean bean(Durability durability) {
    return BeanBuilder.from(new SupervisedBean(
            "counter",
            StoredCounter.class,
            1,
            false,
            false,
            InstanceFactory.of(StoredCounter::new)))
        .withPolicy(BeanPolicy.DEFAULT.withOnDemand(new OnDemand(
            Pattern.compile("c-.*"),
            Optional.empty(),
            false,
            Integer.MAX_VALUE,
            Optional.empty(),
            Optional.empty())))
        .withState(
            StateRules.of(StoredCounter.class, durability, Duration.ofSeconds(1), 0, List.of())
                .orElseThrow())
        .build();
  }

  public static int add(ClusterSupervisor node, String child, int amount) {
    return node.child(StoredCounter.class, child).within(SOON).call(counter -> counter.add(amount));
  }

  public int add(int amount) {
    count += amount;
    return count;
  }

  public static int read(ClusterSupervisor node, String child) {
    return node.child(StoredCounter.class, child).within(SOON).call(StoredCounter::count);
  }

  @ReadOnly
  int count() {
    return count;
  }

  @Override
  public Integer snapshot() {
    return count;
  }

  @Override
  public void restore(Integer saved) {
    count = saved;
  }
}
