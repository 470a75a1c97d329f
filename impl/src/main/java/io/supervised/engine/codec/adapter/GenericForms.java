package io.supervised.engine.codec.adapter;

import java.lang.reflect.ParameterizedType;
import java.lang.reflect.Type;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;

/** The generic types of the built-in forms. {@code A}, {@code B} and {@code C} stand for the type arguments of the adapted class. */
final class GenericForms<A, B, C> {
  static final GenericForms<?, ?, ?> FORMS = new GenericForms<>();
  static final List<Type> VARIABLES = List.<Type>of(GenericForms.class.getTypeParameters());

  final Type list = new TypeLiteral<List<A>>() {}.type();
  final Type set = new TypeLiteral<Set<A>>() {}.type();
  final Type sortedSet = new TypeLiteral<SortedSet<A>>() {}.type();
  final Type map = new TypeLiteral<Map<A, B>>() {}.type();
  final Type sortedMap = new TypeLiteral<SortedMap<A, B>>() {}.type();
  final Type counts = new TypeLiteral<Map<A, Integer>>() {}.type();
  final Type sortedCounts = new TypeLiteral<SortedMap<A, Integer>>() {}.type();
  final Type multimap = new TypeLiteral<Map<A, List<B>>>() {}.type();
  final Type table = new TypeLiteral<Map<A, Map<B, C>>>() {}.type();

  /** The types belong to an instance, because a static field cannot name the type variables. */
  private GenericForms() {}

  /** An anonymous subclass keeps {@code T} at run time. */
  @SuppressWarnings("UnusedTypeParameter") // read by reflection
  private abstract static class TypeLiteral<T> {
    Type type() {
      return ((ParameterizedType) getClass().getGenericSuperclass()).getActualTypeArguments()[0];
    }
  }
}
