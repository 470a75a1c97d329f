package io.supervised.engine.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.Serializable;
import java.lang.invoke.SerializedLambda;
import java.lang.reflect.Method;
import org.junit.jupiter.api.Test;

/**
 * The functions that are sent to members keep the names that other versions know. If this fails, members of two versions refuse each other's
 * functions, and fall back to writing whole entries one by one. A newer compiler may generate other names.
 */
class FunctionNamesTest {

  @Test
  void the_batched_write_function_keeps_its_serialized_name() throws Exception {
    assertThat(name(BatchedWrites.keepingTheNewer()))
        .isEqualTo("io/supervised/engine/cluster/BatchedWrites lambda$keepingTheNewer$a3ffade1$1");
  }

  @Test
  void the_listener_filter_keeps_its_serialized_name() throws Exception {
    assertThat(name(EntryListener.withoutStates()))
        .isEqualTo("io/supervised/engine/cluster/EntryListener lambda$withoutStates$523982e5$1");
  }

  private static String name(Serializable function) throws Exception {
    Method form = function.getClass().getDeclaredMethod("writeReplace");
    form.setAccessible(true);
    SerializedLambda serialized = (SerializedLambda) form.invoke(function);
    return serialized.getImplClass() + " " + serialized.getImplMethodName();
  }
}
