package io.supervised.engine.base.stub;

import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Compares stubs by the name of their child. A stub that does not stand for one child equals only itself. */
public final class StubEquality {

  private static final ScopedValue<Boolean> BY_IDENTITY = ScopedValue.newInstance();

  private StubEquality() {}

  /**
   * Runs an action during which stubs equal only themselves on this thread, and keep their hash codes. Release 796a1f22 compared stubs in
   * that way, so a set or map that it has stored can hold a child twice.
   */
  public static <T> T byIdentity(Supplier<T> action) {
    return ScopedValue.where(BY_IDENTITY, true).call(action::get);
  }

  @SuppressWarnings("ReferenceEquality")
  static boolean equal(Object stub, @Nullable String child, @Nullable Object other) {
    if (stub == other) {
      return true;
    } else if (child == null || other == null || !StubClass.isStub(other)) {
      return false; // also for a client proxy of Quarkus, which does not forward equals
    }
    StubHandler handler = StubClass.handlerOf(other);
    return handler != null && child.equals(handler.child()) && !BY_IDENTITY.isBound();
  }

  static int hash(Object stub, @Nullable String child) {
    return child == null ? System.identityHashCode(stub) : child.hashCode();
  }
}
