package io.supervised.cdi.inject;

import io.supervised.engine.base.stub.StubClass;
import jakarta.enterprise.context.spi.CreationalContext;
import jakarta.enterprise.inject.spi.InjectionPoint;
import jakarta.enterprise.inject.spi.InjectionTarget;
import java.util.Set;
import java.util.function.Supplier;

/**
 * Wraps the injection target of a supervised bean. The container returns a stub to all callers except the supervisor, which gets the real
 * instance with all its interceptors and decorators while it starts a child.
 */
public final class StubbingTarget<T> implements InjectionTarget<T> {

  private final Class<T> type;
  private final InjectionTarget<T> real;
  private final CreationContext frames;
  private final Supplier<T> stub;
  private final Supplier<Set<InjectionPoint>> shown;

  /** {@code shown} supplies the points that the container validates; the extension validates the others. */
  public StubbingTarget(
      Class<T> type,
      InjectionTarget<T> real,
      CreationContext frames,
      Supplier<T> stub,
      Supplier<Set<InjectionPoint>> shown) {
    this.type = type;
    this.real = real;
    this.frames = frames;
    this.stub = stub;
    this.shown = shown;
  }

  @Override
  public T produce(CreationalContext<T> context) {
    return frames.isCreating(type) ? frames.opened(() -> real.produce(context)) : stub.get();
  }

  @Override
  public void inject(T instance, CreationalContext<T> context) {
    ifReal(instance, () -> real.inject(instance, context));
  }

  @Override
  public void postConstruct(T instance) {
    ifReal(instance, () -> real.postConstruct(instance));
  }

  @Override
  public void preDestroy(T instance) {
    ifReal(instance, () -> real.preDestroy(instance));
  }

  @Override
  public void dispose(T instance) {
    ifReal(instance, () -> real.dispose(instance));
  }

  @Override
  public Set<InjectionPoint> getInjectionPoints() {
    return shown.get();
  }

  private void ifReal(T instance, Runnable step) {
    if (!StubClass.isStub(instance)) {
      frames.opened(() -> {
        step.run();
        return type;
      });
    }
  }
}
