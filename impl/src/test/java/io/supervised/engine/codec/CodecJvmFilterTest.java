package io.supervised.engine.codec;

import static org.assertj.core.api.Assertions.assertThat;

import io.supervised.engine.testing.ForkLock;
import io.supervised.launcher.Launcher;
import java.io.IOException;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.ResourceAccessMode;
import org.junit.jupiter.api.parallel.ResourceLock;

/** A JVM in which nothing may be deserialized, unless a stream has a filter of its own. */
@ResourceLock(value = ForkLock.LOCK, mode = ResourceAccessMode.READ)
class CodecJvmFilterTest {

  record Order(String id, List<Optional<LocalDate>> dates) {}

  /** Main class of that JVM. */
  static final class Calls {

    private Calls() {}

    public static void main(String... arguments) throws Exception {
      try {
        byte[] bytes = Codecs.forged(new ArrayList<>());
        new java.io.ObjectInputStream(new java.io.ByteArrayInputStream(bytes, 2, bytes.length - 2))
            .readObject();
        System.out.println("nothing is forbidden");
      } catch (java.io.InvalidClassException forbidden) {
        System.out.println("forbidden");
      }
      Order order = new Order("o", new ArrayList<>(List.of(Optional.of(LocalDate.EPOCH))));
      System.out.println("order " + Codecs.copyOf(order).equals(order));
      byte[] thrown = Codecs.open().encodeThrown(new IOException("disk"));
      System.out.println(Codecs.open().decodeThrown(thrown, 0, thrown.length, "b"));
    }
  }

  @Test
  void calls_work_if_the_jvm_filter_rejects_everything() throws Exception {
    Launcher.Result jvm = Launcher.quickJvm(Calls.class)
        .options("-Xmx32m", "-Djdk.serialFilter=!*")
        .run();
    String output = jvm.output();
    assertThat(jvm.exitCode()).as(output).isZero();
    assertThat(output.lines())
        .containsExactly("forbidden", "order true", "java.io.IOException: disk");
  }
}
