package io.supervised.cdi.broadcast;

import io.supervised.ChildContext;
import io.supervised.cdi.inject.CreationContext;
import io.supervised.engine.base.failure.Unchecked;
import io.supervised.engine.base.reflect.Reflection;
import jakarta.enterprise.event.Event;
import jakarta.enterprise.event.NotificationOptions;
import jakarta.enterprise.util.TypeLiteral;
import java.lang.annotation.Annotation;
import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executors;
import java.util.stream.Stream;

/** An {@link Event} in a field of a child. It fires as that child on any thread, such as one that completes an asynchronous method. */
public final class ChildBoundEvent<T> implements Event<T> {

  private final Event<T> events;
  private final ChildContext child;
  private final CreationContext frames;

  private ChildBoundEvent(Event<T> events, ChildContext child, CreationContext frames) {
    this.events = events;
    this.child = child;
    this.frames = frames;
  }

  /** The instance fields of a bean class that hold an {@link Event}. */
  public static List<Field> fieldsOf(Class<?> bean) {
    List<Field> fields = Reflection.hierarchy(bean)
        .flatMap(type -> Stream.of(type.getDeclaredFields()))
        .filter(field -> field.getType() == Event.class && !Modifier.isStatic(field.getModifiers()))
        .toList();
    fields.forEach(field -> field.setAccessible(true));
    return fields;
  }

  /** Binds the events in these fields of a new instance to its child. */
  public static void bind(
      List<Field> fields, Object instance, ChildContext child, CreationContext frames)
      throws IllegalAccessException {
    for (Field field : fields) {
      if (field.get(instance) instanceof Event<?> events) {
        field.set(instance, new ChildBoundEvent<>(events, child, frames));
      }
    }
  }

  @Override
  public void fire(T event) {
    Callable<Object> firing = Executors.callable(() -> events.fire(event));
    Unchecked.call(() -> frames.running(child, firing));
  }

  @Override
  public <U extends T> CompletionStage<U> fireAsync(U event) {
    return events.fireAsync(event);
  }

  @Override
  public <U extends T> CompletionStage<U> fireAsync(U event, NotificationOptions options) {
    return events.fireAsync(event, options);
  }

  @Override
  public Event<T> select(Annotation... qualifiers) {
    return new ChildBoundEvent<>(events.select(qualifiers), child, frames);
  }

  @Override
  public <U extends T> Event<U> select(Class<U> subtype, Annotation... qualifiers) {
    return new ChildBoundEvent<>(events.select(subtype, qualifiers), child, frames);
  }

  @Override
  public <U extends T> Event<U> select(TypeLiteral<U> subtype, Annotation... qualifiers) {
    return new ChildBoundEvent<>(events.select(subtype, qualifiers), child, frames);
  }
}
