package io.supervised.cdi.ejb;

import java.lang.reflect.AnnotatedElement;
import java.lang.reflect.Member;
import java.lang.reflect.Method;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;

/**
 * A change without which a supervised bean can give a wrong result, because it is no EJB.
 *
 * @param advice the fact and the remedy
 */
record Edit(AnnotatedElement place, String advice) {

  /** One line for each advice, with all of its places, in the order of the edits. */
  static List<String> lines(Stream<Edit> edits) {
    Map<String, Set<String>> places = new LinkedHashMap<>();
    edits.forEach(edit ->
        places.computeIfAbsent(edit.advice, first -> new TreeSet<>()).add(edit.placeName()));
    return places.entrySet().stream()
        .map(each -> String.join(", ", each.getValue()) + ": " + each.getKey())
        .toList();
  }

  private String placeName() {
    return place instanceof Member member
        ? member.getDeclaringClass().getSimpleName() + "." + member.getName()
            + (member instanceof Method ? "()" : "")
        : ((Class<?>) place).getSimpleName();
  }
}
