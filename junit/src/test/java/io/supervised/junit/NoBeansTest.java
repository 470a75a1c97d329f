package io.supervised.junit;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import jakarta.enterprise.context.Dependent;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtensionConfigurationException;

class NoBeansTest {

  @Dependent
  static class Ordinary {}

  @Test
  void a_cluster_without_supervised_beans_fails_at_its_first_node() {
    TestCluster cluster = new TestCluster(false, List.of(Ordinary.class), Map.of());
    try {
      assertThatThrownBy(cluster.start()::requireSupervisedBeans)
          .isInstanceOf(ExtensionConfigurationException.class)
          .hasMessageContaining("discovery = false, beans =");
    } finally {
      cluster.close();
    }
  }
}
