package io.supervised.engine.codec.allow;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ContainerBoundTypesTest {

  @ParameterizedTest
  @ValueSource(
      strings = {
        "org.hibernate.collection.spi.PersistentBag",
        "org.eclipse.persistence.indirection.IndirectList",
        "com.acme.Order$HibernateProxy$x1Yz",
        "com.acme.Cart$Proxy$_$$_WeldClientProxy",
      })
  void the_remedy_for_a_provider_or_container_class_is_a_plain_copy(String type) {
    assertThat(ContainerBoundTypes.refused(type, "result -> lines"))
        .hasMessageStartingWith("SUPV00338: result -> lines ")
        .hasMessageContaining(type)
        .hasMessageContaining("plain copy");
  }

  @Test
  void the_remedy_for_an_application_class_is_the_allow_list() {
    assertThat(ContainerBoundTypes.refused("com.acme.Order$Line", "result"))
        .hasMessageContaining("supervised.serialization.allow");
  }
}
