package io.supervised.cdi.config;

import static org.assertj.core.api.Assertions.assertThat;

import io.smallrye.config.PropertiesConfigSource;
import io.smallrye.config.SmallRyeConfigBuilder;
import io.supervised.engine.node.options.Configuration;
import java.lang.reflect.Proxy;
import java.util.Map;
import org.eclipse.microprofile.config.Config;
import org.junit.jupiter.api.Test;

class MicroProfileSettingsTest {

  private final Config config = new SmallRyeConfigBuilder()
      .withSources(new PropertiesConfigSource(Map.of("supervised.cluster.name", "shop"), "map", 1))
      .build();

  @Test
  void versions_before_2_0_will_do() {
    Object older = Proxy.newProxyInstance(
        Config.class.getClassLoader(),
        new Class<?>[] {Config.class},
        (proxy, method, arguments) -> {
          if (method.getName().equals("getConfigValue")) {
            throw new AbstractMethodError(method.getName());
          }
          return method.invoke(config, arguments);
        });
    ConfigReader reader = TestSettings.reader(new MicroProfileSettings((Config) older));
    Configuration node = reader.node();
    assertThat(reader.problems()).isEmpty();
    assertThat(node.cluster().name()).isEqualTo("shop");
  }
}
