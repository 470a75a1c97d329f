package io.supervised.cdi.config;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class DefaultDirectoryTest {

  @ParameterizedTest
  @CsvSource({
    "user.name, ada, supervised-data",
    "jboss.server.data.dir, /opt/wildfly/standalone/data, /opt/wildfly/standalone/data/supervised-data",
    "server.output.dir, /opt/wlp/usr/servers/shop/, /opt/wlp/usr/servers/shop/supervised-data",
    "com.sun.aas.instanceRoot, /opt/payara/domain1, /opt/payara/domain1/supervised-data",
    "catalina.base, /tmp/tomee-10.1.2, /tmp/tomee-10.1.2/supervised-data",
    "catalina.base, /srv/20270105130000, /srv/20270105130000/supervised-data",
    "com.sun.aas.instanceRoot, /tmp/payaramicro-rt8112395728112341tmp, supervised-data",
    "jboss.server.data.dir, /tmp/wildfly-bootable-server4471820012345/standalone/data, supervised-data"
  })
  void it_is_below_the_directory_of_a_server_unless_that_ends_with_the_process(
      String key, String value, String expected) {
    assertThat(DefaultDirectory.of(Map.of("java.io.tmpdir", "/tmp", key, value)::get))
        .isEqualTo(Path.of(expected).toAbsolutePath());
  }
}
