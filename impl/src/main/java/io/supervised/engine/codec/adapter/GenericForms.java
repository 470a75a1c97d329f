package io.supervised.engine.codec.adapter;

import java.lang.reflect.Type;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;

/** The generic types of the built-in forms. {@code A}, {@code B} and {@code C} stand for the type arguments of the adapted class. */
interface GenericForms<A, B, C> {
  List<Type> VARIABLES = List.<Type>of(GenericForms.class.getTypeParameters());
  Type LIST = resultOf("list");
  Type SET = resultOf("set");
  Type SORTED_SET = resultOf("sortedSet");
  Type MAP = resultOf("map");
  Type SORTED_MAP = resultOf("sortedMap");
  Type COUNTS = resultOf("counts");
  Type SORTED_COUNTS = resultOf("sortedCounts");
  Type MULTIMAP = resultOf("multimap");
  Type TABLE = resultOf("table");

  List<A> list();

  Set<A> set();

  SortedSet<A> sortedSet();

  Map<A, B> map();

  SortedMap<A, B> sortedMap();

  Map<A, Integer> counts();

  SortedMap<A, Integer> sortedCounts();

  Map<A, List<B>> multimap();

  Map<A, Map<B, C>> table();

  private static Type resultOf(String method) {
    return LibraryMethod.of(GenericForms.class, method).method().getGenericReturnType();
  }
}
