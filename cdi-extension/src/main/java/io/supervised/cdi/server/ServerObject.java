package io.supervised.cdi.server;

import io.supervised.engine.base.failure.Unchecked;
import java.lang.reflect.Constructor;
import java.lang.reflect.Executable;
import java.lang.reflect.Field;
import java.lang.reflect.Method;
import java.util.Collection;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** An object or class of the server, which an application cannot link. Each method throws {@link IllegalStateException} if the member is missing or fails. */
record ServerObject(@Nullable Object target) {

  /** A class, for its static members and constructors. */
  static ServerObject type(String name, ClassLoader loader) {
    return new ServerObject(Unchecked.call(() -> Class.forName(name, true, loader)));
  }

  /** A class that the class of this object can see. */
  ServerObject type(String name) {
    return type(name, owner().getClassLoader());
  }

  ServerObject create(Object... arguments) {
    Object[] values = unwrapped(arguments);
    Constructor<?> constructor =
        fitting(Stream.of(owner().getConstructors()), owner().getName(), values);
    return new ServerObject(Unchecked.call(() -> constructor.newInstance(values)));
  }

  ServerObject call(String name, Object... arguments) {
    Object[] values = unwrapped(arguments);
    Method method = fitting(
        Stream.of(owner().getMethods(), owner().getDeclaredMethods()).flatMap(Stream::of),
        name,
        values);
    return new ServerObject(Unchecked.call(() -> method.invoke(target, values)));
  }

  ServerObject field(String name) {
    return new ServerObject(Unchecked.call(() -> {
      Field field = owner().getDeclaredField(name);
      field.setAccessible(true);
      return field.get(target);
    }));
  }

  Stream<ServerObject> elements() {
    Collection<?> all = as(Collection.class);
    return all.stream().map(ServerObject::new);
  }

  <T> T as(Class<T> type) {
    if (target == null || !type.isInstance(target)) {
      throw new IllegalStateException(
          "The server has returned " + target + " instead of a " + type.getName());
    }
    return type.cast(target);
  }

  private Class<?> owner() {
    return target instanceof Class<?> type ? type : as(Object.class).getClass();
  }

  private <E extends Executable> E fitting(Stream<E> members, String name, Object[] values) {
    E member = members
        .filter(each -> each.getName().equals(name) && each.getParameterCount() == values.length)
        .filter(each -> IntStream.range(0, values.length)
            .allMatch(i -> values[i] == null || each.getParameterTypes()[i].isInstance(values[i])))
        .findFirst()
        .orElseThrow(() -> new IllegalStateException(owner().getName() + " lacks " + name));
    member.setAccessible(true);
    return member;
  }

  private static Object[] unwrapped(Object[] arguments) {
    return Stream.of(arguments)
        .map(each -> each instanceof ServerObject wrapped ? wrapped.target : each)
        .toArray();
  }
}
