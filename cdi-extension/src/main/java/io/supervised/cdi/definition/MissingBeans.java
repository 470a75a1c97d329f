package io.supervised.cdi.definition;

import io.supervised.spi.RequiredBeans;
import jakarta.enterprise.inject.spi.AfterTypeDiscovery;
import jakarta.enterprise.inject.spi.AnnotatedType;
import jakarta.enterprise.inject.spi.BeanManager;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;

/** Adds the {@link RequiredBeans} that the container does not know, as when discovery is off. Thread-safe. */
public final class MissingBeans {

  private final Set<Class<?>> known = new HashSet<>();
  private final Set<Class<?>> required = new LinkedHashSet<>();

  /** Records any type that the container has discovered or been given. */
  public synchronized void see(AnnotatedType<?> type) {
    known.add(type.getJavaClass());
    RequiredBeans annotation = type.getAnnotation(RequiredBeans.class);
    if (annotation != null) {
      required.addAll(List.of(annotation.value()));
    }
  }

  public void addTo(AfterTypeDiscovery event, BeanManager container) {
    for (Class<?> type : takeMissing()) {
      event.addAnnotatedType(container.createAnnotatedType(type), type.getName());
    }
  }

  private synchronized List<Class<?>> takeMissing() {
    List<Class<?>> missing =
        required.stream().filter(type -> !known.contains(type)).toList();
    known.clear();
    required.clear();
    return missing;
  }
}
