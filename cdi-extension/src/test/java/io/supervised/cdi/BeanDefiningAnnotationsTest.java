package io.supervised.cdi;

import static org.assertj.core.api.Assertions.assertThat;

import io.supervised.SupervisedEntity;
import jakarta.enterprise.inject.Stereotype;
import org.junit.jupiter.api.Test;

class BeanDefiningAnnotationsTest {

  /** Payara 6 examines each annotation type once. If it meets {@code @Supervised} on the way to a stereotype, it discovers no singleton. */
  @Test
  void an_entity_is_a_stereotype_before_it_is_anything_else() {
    assertThat(SupervisedEntity.class.getDeclaredAnnotations()[0]).isInstanceOf(Stereotype.class);
  }
}
