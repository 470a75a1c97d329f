package io.supervised.cdi.inject;

import io.supervised.Child;
import io.supervised.ChildContext;
import io.supervised.Entities;
import io.supervised.engine.base.stub.StubClass;
import jakarta.enterprise.context.spi.CreationalContext;
import jakarta.enterprise.inject.spi.Annotated;
import jakarta.enterprise.inject.spi.AnnotatedType;
import jakarta.enterprise.inject.spi.InjectionPoint;
import jakarta.enterprise.inject.spi.InjectionTarget;
import java.util.Set;
import java.util.function.Supplier;

/**
 * Wraps the injection target of a supervised bean. The container returns a stub to all callers except the supervisor, which gets the real
 * instance with all its interceptors and decorators while it starts a child.
 */
public final class StubbingTarget<T> implements InjectionTarget<T> {

  private static final Set<Class<?>> OWN_TYPES =
      Set.of(ChildContext.class, Child.class, Entities.class);
  private static final Set<String> INJECTING = Set.of("Inject", "Resource", "EJB");

  private final Class<T> type;

  /** Whether the injection runs no application code, so that it can find its child without walking the stack. */
  private final boolean plainInjection;

  private final InjectionTarget<T> real;
  private final CreationContext frames;
  private final Supplier<T> stub;
  private final Supplier<Set<InjectionPoint>> shown;

  /** {@code shown} supplies the points that the container validates; the extension validates the others. */
  public StubbingTarget(
      AnnotatedType<T> bean,
      InjectionTarget<T> real,
      CreationContext frames,
      Supplier<T> stub,
      Supplier<Set<InjectionPoint>> shown) {
    this.type = bean.getJavaClass();
    this.plainInjection = bean.getMethods().stream().noneMatch(StubbingTarget::isInjected)
        && bean.getFields().stream()
            .filter(StubbingTarget::isInjected)
            .allMatch(field -> OWN_TYPES.contains(field.getJavaMember().getType()));
    this.real = real;
    this.frames = frames;
    this.stub = stub;
    this.shown = shown;
  }

  @Override
  public T produce(CreationalContext<T> context) {
    return frames.isCreating(type) ? frames.opened(false, () -> real.produce(context)) : stub.get();
  }

  @Override
  public void inject(T instance, CreationalContext<T> context) {
    ifReal(instance, plainInjection, () -> real.inject(instance, context));
  }

  @Override
  public void postConstruct(T instance) {
    ifReal(instance, false, () -> real.postConstruct(instance));
  }

  @Override
  public void preDestroy(T instance) {
    ifReal(instance, false, () -> real.preDestroy(instance));
  }

  @Override
  public void dispose(T instance) {
    ifReal(instance, false, () -> real.dispose(instance));
  }

  @Override
  public Set<InjectionPoint> getInjectionPoints() {
    return shown.get();
  }

  private static boolean isInjected(Annotated member) {
    return member.getAnnotations().stream()
        .anyMatch(each -> INJECTING.contains(each.annotationType().getSimpleName()));
  }

  private void ifReal(T instance, boolean plain, Runnable step) {
    if (!StubClass.isStub(instance)) {
      frames.opened(plain, () -> {
        step.run();
        return type;
      });
    }
  }
}
