package io.supervised.cdi.quarkus;

import io.supervised.engine.base.reflect.Reflection;
import jakarta.enterprise.inject.spi.AnnotatedConstructor;
import jakarta.enterprise.inject.spi.AnnotatedField;
import jakarta.enterprise.inject.spi.AnnotatedMethod;
import jakarta.enterprise.inject.spi.AnnotatedParameter;
import jakarta.enterprise.inject.spi.AnnotatedType;
import java.lang.annotation.Annotation;
import java.lang.reflect.Field;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.lang.reflect.Type;
import java.util.List;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The part of {@link AnnotatedType} that validation uses: a class with its methods and fields. Quarkus creates none at run time. */
record ReflectedType<T>(Class<T> element) implements AnnotatedType<T>, ReflectedElement {

  @Override
  public Class<T> getJavaClass() {
    return element;
  }

  @Override
  public Type getBaseType() {
    return element;
  }

  @Override
  public Set<AnnotatedConstructor<T>> getConstructors() {
    throw new UnsupportedOperationException("use getJavaClass()");
  }

  @Override
  public Set<AnnotatedMethod<? super T>> getMethods() {
    return members(Class::getDeclaredMethods)
        .map(method -> new ReflectedMethod<>(this, method))
        .collect(Collectors.toSet());
  }

  @Override
  public Set<AnnotatedField<? super T>> getFields() {
    return members(Class::getDeclaredFields)
        .map(field -> new ReflectedField<>(this, field))
        .collect(Collectors.toSet());
  }

  @Override
  public <A extends Annotation> Set<A> getAnnotations(Class<A> type) {
    return ReflectedElement.super.getAnnotations(type);
  }

  /** Includes those of superclasses. */
  <M> Stream<M> members(Function<Class<?>, M[]> declared) {
    return Reflection.hierarchy(element)
        .filter(type -> type != Object.class)
        .flatMap(type -> Stream.of(declared.apply(type)));
  }

  private record ReflectedField<T>(AnnotatedType<T> getDeclaringType, Field element)
      implements AnnotatedField<T>, ReflectedElement {

    @Override
    public Field getJavaMember() {
      return element;
    }

    @Override
    public Type getBaseType() {
      return element.getGenericType();
    }

    @Override
    public boolean isStatic() {
      return Modifier.isStatic(element.getModifiers());
    }

    @Override
    public <A extends Annotation> Set<A> getAnnotations(Class<A> type) {
      return ReflectedElement.super.getAnnotations(type);
    }
  }

  private record ReflectedMethod<T>(AnnotatedType<T> getDeclaringType, Method element)
      implements AnnotatedMethod<T>, ReflectedElement {

    @Override
    public Method getJavaMember() {
      return element;
    }

    @Override
    public Type getBaseType() {
      return element.getGenericReturnType();
    }

    @Override
    public boolean isStatic() {
      return Modifier.isStatic(element.getModifiers());
    }

    @Override
    public List<AnnotatedParameter<T>> getParameters() {
      throw new UnsupportedOperationException("use getJavaMember()");
    }

    @Override
    public <A extends Annotation> Set<A> getAnnotations(Class<A> type) {
      return ReflectedElement.super.getAnnotations(type);
    }
  }
}
