package io.supervised.faults.units;

import io.supervised.UnitOfWork;
import jakarta.enterprise.context.ApplicationScoped;
import java.util.function.Supplier;

/** Begins the units of an ordinary bean. */
@ApplicationScoped
class Teller {

  static final ThreadLocal<Supplier<?>> WORK = new ThreadLocal<>();

  /** A lambda is no value, so the unit runs once. */
  @UnitOfWork
  <T> T once(Supplier<T> work) {
    return work.get();
  }

  /** Runs the {@link #WORK} of this thread, which is no argument, so that the unit is repeated. */
  @UnitOfWork
  Object repeatedly() {
    return WORK.get().get();
  }
}
