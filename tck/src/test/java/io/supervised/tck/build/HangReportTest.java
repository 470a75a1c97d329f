package io.supervised.tck.build;

import static org.assertj.core.api.Assertions.assertThat;

import io.supervised.engine.testing.HangReport;
import io.supervised.launcher.Launcher;
import java.util.HashMap;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.BeforeEachCallback;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Runs hanging tests in a JVM of their own, with the extensions that the build registers. */
@Tag("slow")
class HangReportTest {

  private static final String TIMEOUT = "junit.jupiter.execution.timeout.default";
  private static final String DETECTION = "junit.jupiter.extensions.autodetection.";

  private final Map<String, String> build = new HashMap<>();

  @RegisterExtension
  final BeforeEachCallback readSettings = context -> {
    for (String key : new String[] {TIMEOUT, DETECTION + "enabled", DETECTION + "include"}) {
      build.put(key, context.getConfigurationParameter(key).orElseThrow());
    }
  };

  @Test
  void a_timeout_prints_the_threads_and_fails_only_that_test() {
    Launcher.Result result = run("interruptibly", 600);

    assertThat(result.output())
        .containsSubsequence("TIMED OUT", "Hanging.interruptibly(", "FAILED")
        .contains("Finalizer");
    assertThat(result.exitCode()).isZero();
  }

  @Test
  void a_test_that_ignores_its_interrupt_ends_the_jvm() {
    Launcher.Result result = run("uninterruptibly", 0);

    assertThat(result.output())
        .containsSubsequence("TIMED OUT", "Hanging.uninterruptibly(", "ignores its interrupt");
    assertThat(result.exitCode()).isOne();
  }

  private Launcher.Result run(String method, int graceSeconds) {
    Launcher jvm = Launcher.quickJvm(Hanging.class, method);
    build.forEach((key, value) -> jvm.options("-D" + key + "=" + value));
    return jvm.options("-D" + TIMEOUT + "=2s", "-D" + HangReport.GRACE_KEY + "=" + graceSeconds)
        .run();
  }
}
