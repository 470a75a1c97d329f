package io.supervised.cdi.definition;

/** Translates one kind of schedule annotation. */
@FunctionalInterface
public interface ScheduleMapper {

  /** Adds the annotated methods of a bean to {@code schedules}, or rejects them there. */
  void map(Class<?> bean, Schedules schedules);
}
