package io.supervised.cdi.model;

import java.io.Serializable;
import java.util.ArrayList;
import java.util.List;

/** A list of numbers in a plain class, for states, arguments, results and messages. */
public class Entries {
  final List<Integer> items = new ArrayList<>();

  /** Has only an inherited field, which Java serialization would drop. */
  public static class Inherited extends Entries implements Serializable {
    private static final long serialVersionUID = 1;

    static Inherited of(List<Integer> items) {
      Inherited entries = new Inherited();
      entries.items.addAll(items);
      return entries;
    }
  }

  static Entries copyOf(List<Integer> items) {
    Entries entries = new Entries();
    entries.items.addAll(items);
    return entries;
  }
}
