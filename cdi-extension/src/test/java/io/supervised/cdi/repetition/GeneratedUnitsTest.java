package io.supervised.cdi.repetition;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

import io.supervised.Keep;
import io.supervised.SupervisedEntity;
import io.supervised.UnitAbortedException;
import io.supervised.cdi.Application;
import io.supervised.engine.child.unit.UnitConflictException;
import io.supervised.engine.feature.unit.UnitScope;
import io.supervised.engine.testing.LogCapture;
import java.io.File;
import java.io.IOException;
import java.lang.reflect.Method;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import javax.tools.ToolProvider;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.platform.commons.support.ReflectionSupport;

/**
 * Compares each {@link GeneratedUnit} after a conflict with an undisturbed run, with default settings. It must have the
 * same result, or fail without effect. {@code -Dunits.programs}
 * sets their number, and {@code -Dunits.seed} the first seed.
 */
@Tag("slow")
@Tag("gate")
@Isolated("Fault Tolerance finds only one container in a JVM.")
@Tag("proves:units")
public class GeneratedUnitsTest {

  private static final int FIRST = Integer.getInteger("units.seed", 1);
  private static final int PROGRAMS = Integer.getInteger("units.programs", 200);

  /** The thread that runs before the next attempt ends in a conflict; null if it commits. */
  private static final AtomicReference<Thread> BEFORE_CONFLICT = new AtomicReference<>();

  private static URLClassLoader classes;
  private static Application application;

  private final LogCapture log = new LogCapture();

  @SupervisedEntity
  public static class Account {
    @Keep
    private long balance;

    public long add(long cents) {
      balance += cents;
      return balance;
    }
  }

  public static void endOfAttempt() throws InterruptedException {
    Thread other = BEFORE_CONFLICT.getAndSet(null);
    if (other != null) {
      other.start();
      other.join();
      throw UnitScope.current().failed(new UnitConflictException("forced"));
    }
  }

  static Stream<GeneratedUnit> units() {
    return IntStream.range(FIRST, FIRST + PROGRAMS).mapToObj(GeneratedUnit::of);
  }

  static Stream<GeneratedUnit> reading() {
    return units().filter(unit -> !unit.changes());
  }

  @BeforeAll
  static void deploy(@TempDir Path library, @TempDir Path archive) throws IOException {
    Map<String, String> others = new HashMap<>(Map.of("org/tools/Tools", GeneratedUnit.LIBRARY));
    Map<String, String> sources = new HashMap<>();
    List<String> beans = new ArrayList<>(List.of(Account.class.getName()));
    for (String model : GeneratedUnit.MODELS) {
      (GeneratedUnit.OTHER_MODULES.contains(model) ? others : sources)
          .put(model.replace('.', '/') + "/Lines", GeneratedUnit.modelSource(model));
      sources.put(
          "shop/service/" + GeneratedUnit.beanName(model),
          GeneratedUnit.beanSource(model, units().filter(unit -> unit.model().equals(model))));
      beans.add(model + ".Lines$Helper");
      beans.add("shop.service." + GeneratedUnit.beanName(model));
    }
    compile(library, library, others);
    compile(archive, library, sources);
    classes = new URLClassLoader(
        new URL[] {archive.toUri().toURL(), library.toUri().toURL()},
        GeneratedUnitsTest.class.getClassLoader());
    application = WithFaultTolerance.start(classes, beans.stream().map(GeneratedUnitsTest::load));
  }

  private static void compile(Path folder, Path library, Map<String, String> sources)
      throws IOException {
    String path = System.getProperty("java.class.path") + File.pathSeparator + library;
    List<String> arguments =
        new ArrayList<>(List.of("-proc:none", "-cp", path, "-d", folder.toString()));
    for (Map.Entry<String, String> source : sources.entrySet()) {
      Path file = folder.resolve(source.getKey() + ".java");
      Files.createDirectories(file.getParent());
      arguments.add(Files.writeString(file, source.getValue()).toString());
    }
    assertThat(ToolProvider.getSystemJavaCompiler()
            .run(null, null, null, arguments.toArray(String[]::new)))
        .isZero();
  }

  private static Class<?> load(String name) {
    return ReflectionSupport.tryToLoadClass(name, classes).getOrThrow(IllegalStateException::new);
  }

  @AfterAll
  static void stop() throws IOException {
    application.close();
    classes.close();
  }

  @ParameterizedTest
  @MethodSource("units")
  void a_lost_participant_gives_the_undisturbed_result_or_no_effect(GeneratedUnit unit) {
    Run calm = new Run(unit, "calm");
    Object expected = calm.call();
    Run disturbed = new Run(unit, "disturbed");
    BEFORE_CONFLICT.set(new Thread());

    try {
      assertThat(List.of(disturbed.call(), disturbed.balance()))
          .as("the result and the balance of %s", unit)
          .containsExactly(expected, calm.balance());
    } catch (UnitAbortedException aborted) {
      assertThat(aborted).as("%s", unit).hasMessageContaining("parameter 2");
      assertThat(unit.changes() || !unit.holder().isValue())
          .as("%s has a reason for %s", unit, aborted)
          .isTrue();
      assertThat(disturbed.balance()).isZero();
    }

    assertThat(disturbed.digest())
        .as("the argument of %s has changed once", unit)
        .isEqualTo(calm.digest());
    assertThat(BEFORE_CONFLICT).hasNullValue();
  }

  @ParameterizedTest
  @MethodSource("reading")
  void a_unit_that_only_reads_keeps_the_changes_of_another_thread(GeneratedUnit unit) {
    Run calm = new Run(unit, "before");
    calm.interfere();
    Run disturbed = new Run(unit, "beside");
    BEFORE_CONFLICT.set(new Thread(disturbed::interfere));

    Throwable failure = catchThrowable(disturbed::call);

    assertThat(disturbed.digest()).as("the argument of %s", unit).isEqualTo(calm.digest());
    assertThat(disturbed.balance())
        .as("the balance of %s after %s", unit, failure)
        .isEqualTo(failure instanceof UnitAbortedException ? 0L : calm.digest());
  }

  @AfterEach
  void the_node_has_not_warned() {
    log.close();
    assertThat(log.with("SUPV086")).isEmpty();
  }

  /** A new argument and a new account for a unit. */
  private static final class Run {
    private final int seed;
    private final Class<?> bean;
    private final String account;
    private final Object argument;

    Run(GeneratedUnit unit, String name) {
      seed = unit.seed();
      bean = load("shop.service." + GeneratedUnit.beanName(unit.model()));
      account = name + seed;
      argument = invoke("create");
    }

    Object call() {
      return invoke("unit", account, argument);
    }

    Object digest() {
      return invoke("digest", argument);
    }

    void interfere() {
      invoke("interfere", argument);
    }

    long balance() {
      return application.supervisor().entities(Account.class).get(account).add(0);
    }

    private Object invoke(String name, Object... values) {
      Method method = Stream.of(bean.getMethods())
          .filter(each -> each.getName().equals(name + seed))
          .findFirst()
          .orElseThrow();
      return ReflectionSupport.invokeMethod(method, application.get(bean), values);
    }
  }
}
