package io.supervised.engine.testing;

import io.supervised.ChildContext;
import io.supervised.engine.child.bean.BeanBuilder;
import io.supervised.engine.child.bean.InstanceFactory;
import io.supervised.engine.child.bean.SupervisedBean;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.stream.IntStream;

/** A bean whose children record their calls, across all instances. */
public class RecordingBean {

  private static final int CHILDREN = 6;
  private static final Map<String, Queue<Integer>> WRITTEN = new ConcurrentHashMap<>();

  private final ChildContext self;

  RecordingBean(ChildContext self) {
    this.self = self;
  }

  public static SupervisedBean bean() {
    InstanceFactory factory =
        self -> InstanceFactory.of(() -> new RecordingBean(self)).create(self);
    return BeanBuilder.from(SupervisedBean.of("scribe", RecordingBean.class, factory))
        .withInstances(CHILDREN)
        .build();
  }

  /** The names of all children. */
  public static List<String> names() {
    return IntStream.range(0, CHILDREN).mapToObj(number -> "scribe-" + number).toList();
  }

  /** The numbers that a caller sent to a child, in the order of execution. */
  public static List<Integer> written(String child, String caller) {
    return List.copyOf(WRITTEN.getOrDefault(child + " " + caller, new ConcurrentLinkedQueue<>()));
  }

  public int write(String caller, int number) {
    WRITTEN
        .computeIfAbsent(self.name() + " " + caller, none -> new ConcurrentLinkedQueue<>())
        .add(number);
    return number;
  }
}
