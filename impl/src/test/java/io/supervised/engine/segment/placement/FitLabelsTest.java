package io.supervised.engine.segment.placement;

import static org.assertj.core.api.Assertions.assertThat;

import io.supervised.engine.child.bean.NodeLabels;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** Stores and other releases depend on these texts, so never change them. */
class FitLabelsTest {

  private static final String STORED = "labels=supervised.declared:a%2Cb";

  @Test
  void the_stored_constraint_names_its_bean() {
    assertThat(ConstraintText.of(FitLabels.where("a,b"))).isEqualTo(STORED);
    assertThat(ConstraintText.read(STORED).flatMap(FitLabels::beanIn)).contains("a,b");
    assertThat(FitLabels.isFollowedBy(STORED)).isTrue();
    assertThat(FitLabels.isFollowedBy("labels=supervised.declared")).isFalse();
  }

  @Test
  void a_node_announces_how_well_it_fits() {
    NodeLabels declared = new NodeLabels(Set.of("gpu"), Set.of("ssd", "east"));
    assertThat(FitLabels.of("job", declared, Set.of("gpu", "ssd")))
        .containsOnly("supervised.fit:job:1", "supervised.fit:job:2");
    assertThat(FitLabels.of("job", declared, Set.of("ssd")))
        .containsOnly("supervised.unfit:job", "supervised.requires:job:gpu");
    assertThat(FitLabels.of("job", NodeLabels.NONE, Set.of("gpu"))).isEmpty();
  }
}
