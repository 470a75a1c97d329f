package io.supervised.cdi.quarkus;

final class ScheduledMapper {
  static final String ANNOTATION = "io.quarkus.scheduler.Scheduled";
}
