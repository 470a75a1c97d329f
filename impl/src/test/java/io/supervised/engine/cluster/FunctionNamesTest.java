package io.supervised.engine.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.Serializable;
import java.lang.invoke.SerializedLambda;
import java.lang.reflect.Method;
import org.junit.jupiter.api.Test;

/**
 * What members are asked to run has the names that other builds know. If this fails, members of two builds refuse each other, and get whole entries, one by
 * one. A later compiler may choose other names.
 */
class FunctionNamesTest {

  @Test
  void of_partial_writes() throws Exception {
    assertThat(name(PartialWrites.applying(new byte[0])))
        .isEqualTo("io/supervised/engine/cluster/PartialWrites lambda$applying$9b92e996$1");
  }

  @Test
  void of_batched_writes() throws Exception {
    assertThat(name(BatchedWrites.keepingTheNewer()))
        .isEqualTo("io/supervised/engine/cluster/BatchedWrites lambda$keepingTheNewer$a3ffade1$1");
  }

  @Test
  void of_the_listener_filter() throws Exception {
    assertThat(name(EntryListener.withoutStates()))
        .isEqualTo("io/supervised/engine/cluster/EntryListener lambda$withoutStates$523982e5$1");
  }

  private static String name(Serializable function) throws Exception {
    Method form = function.getClass().getDeclaredMethod("writeReplace");
    form.setAccessible(true);
    SerializedLambda travelling = (SerializedLambda) form.invoke(function);
    return travelling.getImplClass() + " " + travelling.getImplMethodName();
  }
}
