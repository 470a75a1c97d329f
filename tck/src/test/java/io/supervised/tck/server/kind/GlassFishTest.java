package io.supervised.tck.server.kind;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class GlassFishTest {

  @Test
  void a_domain_uses_only_the_loopback_interface() {
    String stock = """
        <network-listeners><network-listener port="1"/></network-listeners>
        <iiop-listener port="2" address="0.0.0.0"/>
        <property value="jdbc:h2:timers;AUTO_SERVER=TRUE"/>
        """;

    assertThat(GlassFish.onLoopback(stock)).isEqualTo("""
        <network-listeners><network-listener address="127.0.0.1" port="1"/></network-listeners>
        <iiop-listener address="127.0.0.1" port="2"/>
        <property value="jdbc:h2:timers"/>
        """);
  }

  @Test
  void each_configuration_has_one_jms_host_on_the_loopback_interface() {
    assertThat(GlassFish.onLoopback("<config name='a'></config>"))
        .containsOnlyOnce("<jms-host host=\"127.0.0.1\"");
    assertThat(GlassFish.onLoopback(
            "<config name='a'><jms-service><jms-host/></jms-service></config>"))
        .containsOnlyOnce("<jms-host host=\"127.0.0.1\"");
  }
}
