package io.supervised.cdi.quarkus;

import static org.assertj.core.api.Assertions.assertThat;

import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import javax.tools.ToolProvider;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Compiles the beans against stand-ins, because Quarkus and Kotlin are not on the class path. */
class UnsupportedIdiomsTest {

  private static final String MESSAGING = "org.eclipse.microprofile.reactive.messaging";
  private static final String RUNTIME =
      "@java.lang.annotation.Retention(java.lang.annotation.RetentionPolicy.RUNTIME) public @interface ";

  private static final String BEANS = """
      import io.quarkus.runtime.*;
      import io.smallrye.mutiny.*;
      import io.supervised.*;
      import org.eclipse.microprofile.reactive.messaging.*;

      class Hooks { @Startup void up() {} @Shutdown void down() {} }
      class InheritedHooks extends Hooks {}
      class Streaming { Multi<String> all() { return null; } }
      class Suspending { Object load(kotlin.coroutines.Continuation next) { return null; } }
      class Consumer { @Incoming void on(String tick) {} }
      class Producer { Producer(@Channel Object ticks) {} }
      @Startup class Valid {
        Uni<String> one() { return null; }
        private Multi<String> internal() { return null; }
        @ByReference Multi<String> local() { return null; }
      }
      """;

  private static URLClassLoader loader;

  @BeforeAll
  static void compile(@TempDir Path folder) throws Exception {
    Map<String, String> sources = Map.of(
        "Beans", BEANS,
        "Startup", "package io.quarkus.runtime; " + RUNTIME + "Startup {}",
        "Shutdown", "package io.quarkus.runtime; " + RUNTIME + "Shutdown {}",
        "Incoming", "package " + MESSAGING + "; " + RUNTIME + "Incoming {}",
        "Channel", "package " + MESSAGING + "; " + RUNTIME + "Channel {}",
        "Continuation", "package kotlin.coroutines; public interface Continuation {}");
    List<String> arguments = new ArrayList<>(List.of("-proc:none", "-d", folder.toString()));
    for (Map.Entry<String, String> source : sources.entrySet()) {
      arguments.add(Files.writeString(folder.resolve(source.getKey() + ".java"), source.getValue())
          .toString());
    }
    assertThat(ToolProvider.getSystemJavaCompiler()
            .run(null, null, null, arguments.toArray(String[]::new)))
        .isZero();
    loader = new URLClassLoader(
        new URL[] {folder.toUri().toURL()}, UnsupportedIdiomsTest.class.getClassLoader());
  }

  @AfterAll
  static void close() throws Exception {
    loader.close();
  }

  @ParameterizedTest
  @CsvSource({
    "Hooks, SUPV02602 SUPV02602",
    "InheritedHooks, SUPV02602 SUPV02602",
    "Streaming, SUPV02603",
    "Suspending, SUPV02604",
    "Consumer, SUPV02605",
    "Producer, SUPV02605",
    "Valid, ''"
  })
  void each_unsupported_use_is_reported_with_its_bean(String bean, String ids) throws Exception {
    List<String> problems = UnsupportedIdioms.in(loader.loadClass(bean));
    assertThat(problems).allMatch(problem -> problem.contains(bean));
    assertThat(String.join(
            " ", problems.stream().map(problem -> problem.substring(0, 9)).toList()))
        .isEqualTo(ids);
  }
}
