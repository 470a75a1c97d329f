package io.supervised.engine.child.bean;

import io.supervised.Every;
import io.supervised.engine.base.stub.AnnotatedMethods;
import java.lang.reflect.Method;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/** A method that runs with a fixed delay. */
public record TimedMethod(Method method, Duration period, Duration initialDelay) {

  /** The methods of a bean whose {@link Every} has a literal period, made accessible. */
  public static List<TimedMethod> of(Class<?> bean) {
    List<TimedMethod> timed = new ArrayList<>();
    for (Method method : AnnotatedMethods.of(bean, Every.class)) {
      method.setAccessible(true);
      Every every = method.getAnnotation(Every.class);
      TimerRules.parsePeriod(every.value())
          .ifPresent(period -> timed.add(new TimedMethod(
              method, period, TimerRules.parseDelay(every.initialDelay()).orElse(period))));
    }
    return List.copyOf(timed);
  }
}
