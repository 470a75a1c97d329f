package io.supervised.examples.quickstart;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class MachineLoadTest {

  @Test
  void twenty_processes_for_each_core_are_reported() {
    assertThat(new MachineLoad(5).warning()).get().asString().contains("SUPV00915", " 5 ");
  }

  @Test
  void a_build_beside_the_quick_start_is_not_reported() {
    assertThat(new MachineLoad(33).warning()).isEmpty();
  }
}
