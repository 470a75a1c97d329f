package io.supervised.cdi.definition;

import io.supervised.engine.codec.EvolutionLog;
import io.supervised.engine.codec.adapter.AdapterDefinition;
import io.supervised.engine.codec.mapping.AdapterRules;
import java.lang.reflect.Modifier;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** Checks the adapters of an application before it starts. */
public final class AdapterCheck {

  private AdapterCheck() {}

  /** Definition errors, one message each. */
  public static List<String> definitionErrors(List<AdapterDefinition> adapters) {
    List<String> errors = new ArrayList<>();
    Map<Class<?>, AdapterDefinition> byType = new HashMap<>();
    for (AdapterDefinition adapter : adapters) {
      Class<?> type = adapter.type();
      AdapterDefinition other = byType.putIfAbsent(type, adapter);
      if (other != null) {
        errors.add(
            EvolutionLog.LOG.sameAdaptedType(other.source(), adapter.source(), type.getName()));
      } else if (AdapterRules.isStoredDirectly(type)) {
        errors.add(
            EvolutionLog.LOG.invalidAdapter(
                adapter.source(),
                type.getTypeName()
                    + " includes values that are always stored as they are. Give ValueAdapter the foreign class as its first type argument"));
      } else if (isAdaptedAgain(type, AdapterDefinition.erasure(adapter.form()))) {
        errors.add(EvolutionLog.LOG.invalidAdapter(
            adapter.source(),
            "its stored form is a " + type.getName()
                + " again. Return another class, such as a record"));
      }
    }
    return errors;
  }

  private static boolean isAdaptedAgain(Class<?> type, Class<?> form) {
    return form == type
        || (Modifier.isAbstract(type.getModifiers()) && type.isAssignableFrom(form));
  }
}
