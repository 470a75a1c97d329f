package io.supervised.engine.codec;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class BoundTypesTest {

  @ParameterizedTest
  @ValueSource(
      strings = {
        "org.hibernate.collection.spi.PersistentBag",
        "org.eclipse.persistence.indirection.IndirectList",
        "com.acme.Order$HibernateProxy$x1Yz",
        "com.acme.Cart$Proxy$_$$_WeldClientProxy",
      })
  void what_a_persistence_provider_or_container_has_made_is_to_be_copied(String type) {
    assertThat(BoundTypes.refused(type, "result -> lines"))
        .hasMessageStartingWith("SUPV00338: result -> lines ")
        .hasMessageContaining(type)
        .hasMessageContaining("plain copy");
  }

  @Test
  void a_class_of_the_application_is_to_be_allowed() {
    assertThat(BoundTypes.refused("com.acme.Order$Line", "result"))
        .hasMessageContaining("supervised.serialization.allow");
  }
}
