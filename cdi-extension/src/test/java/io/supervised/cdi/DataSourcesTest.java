package io.supervised.cdi;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.supervised.cdi.server.ApplicationContexts;
import io.supervised.cdi.server.ApplicationDataSources;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.inject.Disposes;
import jakarta.enterprise.inject.Produces;
import jakarta.enterprise.inject.se.SeContainer;
import jakarta.enterprise.inject.se.SeContainerInitializer;
import jakarta.inject.Named;
import java.lang.reflect.Proxy;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import javax.sql.DataSource;
import org.junit.jupiter.api.Test;

/** The data sources of the tie-breaker and of the store are beans of the application. */
class DataSourcesTest {

  @Test
  void it_is_made_once_and_released_at_the_end() {
    try (SeContainer container = SeContainerInitializer.newInstance()
        .disableDiscovery()
        .addBeanClasses(Pools.class)
        .initialize()) {
      ApplicationDataSources sources =
          new ApplicationDataSources(container.getBeanManager(), new ApplicationContexts());
      assertThatThrownBy(() -> sources.find("")).hasMessageContaining("SUPV00114");
      DataSource found = sources.find("orders");
      assertThat(sources.find("orders")).isSameAs(found);
      List<String> log = container.select(Pools.class).get().log();
      assertThat(log).containsExactly("made");
      sources.release();
      sources.release();
      assertThat(log).containsExactly("made", "released");
    }
  }

  @Test
  void each_name_has_its_own() {
    try (SeContainer container = SeContainerInitializer.newInstance()
        .disableDiscovery()
        .addBeanClasses(Pools.class)
        .initialize()) {
      ApplicationDataSources sources =
          new ApplicationDataSources(container.getBeanManager(), new ApplicationContexts());
      assertThat(sources.find("orders")).isNotSameAs(sources.find("bills"));
    }
  }

  @ApplicationScoped
  static class Pools {
    private final List<String> log = new CopyOnWriteArrayList<>();

    List<String> log() {
      return log;
    }

    @Produces
    @Named("orders")
    DataSource orders() {
      log.add("made");
      return source();
    }

    void release(@Disposes @Named("orders") DataSource orders) {
      log.add("released");
    }

    @Produces
    @Named("bills")
    DataSource bills() {
      return source();
    }

    private static DataSource source() {
      return (DataSource) Proxy.newProxyInstance(
          DataSourcesTest.class.getClassLoader(),
          new Class<?>[] {DataSource.class},
          (self, method, arguments) -> null);
    }
  }
}
