package io.supervised.engine.bean;

import io.supervised.Every;
import io.supervised.engine.stub.AnnotatedMethods;
import io.supervised.engine.text.Durations;
import java.lang.reflect.Method;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/** A method that runs by the clock. */
public record TimedMethod(Method method, Duration period) {

  /** Those of a bean; accessible, whatever their visibility. */
  public static List<TimedMethod> of(Class<?> bean) {
    List<TimedMethod> timed = new ArrayList<>();
    for (Method method : AnnotatedMethods.of(bean, Every.class)) {
      method.setAccessible(true);
      String period = method.getAnnotation(Every.class).value();
      timed.add(new TimedMethod(method, Durations.parse(period)));
    }
    return List.copyOf(timed);
  }
}
