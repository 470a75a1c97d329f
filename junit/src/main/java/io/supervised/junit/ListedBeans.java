package io.supervised.junit;

import jakarta.enterprise.event.Observes;
import jakarta.enterprise.inject.spi.Extension;
import jakarta.enterprise.inject.spi.ProcessAnnotatedType;
import jakarta.enterprise.inject.spi.ProcessSyntheticAnnotatedType;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/** Deploys a class once if a test lists it and the container also discovers it. */
class ListedBeans implements Extension {

  private final List<Class<?>> listed;
  private final Set<Class<?>> seen = ConcurrentHashMap.newKeySet();

  ListedBeans(List<Class<?>> listed) {
    this.listed = listed;
  }

  void vetoDuplicate(@Observes ProcessAnnotatedType<?> event) {
    Class<?> type = event.getAnnotatedType().getJavaClass();
    if (listed.contains(type)
        && !(event instanceof ProcessSyntheticAnnotatedType)
        && !seen.add(type)) {
      event.veto();
    }
  }
}
