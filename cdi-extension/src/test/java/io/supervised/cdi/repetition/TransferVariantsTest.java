package io.supervised.cdi.repetition;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

import io.supervised.UnitAbortedException;
import io.supervised.cdi.Application;
import io.supervised.cdi.repetition.TransferVariant.Change;
import io.supervised.engine.child.unit.UnitConflictException;
import io.supervised.engine.feature.unit.UnitScope;
import java.io.IOException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.ForkJoinPool;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import javax.tools.ToolProvider;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Each {@link TransferVariant} is refused, or moves all of its money or none. */
@Tag("slow")
@Tag("gate")
@Tag("proves:units")
public class TransferVariantsTest {

  private static final AtomicReference<Disturbance> PENDING = new AtomicReference<>();

  private static URLClassLoader classes;
  private static List<String> refusals;
  private static Application application;
  private static ForkJoinPool pool;

  public interface Balance {
    long balance();
  }

  public interface Customer {
    Balance account(String id);

    void transfer(String from, String to, Queue<Long> amounts);
  }

  /** What happens to the first run of a transfer. */
  public enum Disturbance {
    NONE,
    CONFLICT,
    METHOD_THROWS,
    PAYEE_THROWS;

    public void strike() {
      if (PENDING.compareAndSet(this, NONE)) {
        throw this == CONFLICT
            ? UnitScope.current().failed(new UnitConflictException(name()))
            : new IllegalStateException(name());
      }
    }
  }

  static Stream<TransferVariant> unsafe() {
    return TransferVariant.all().stream().filter(each -> !each.refusals().isEmpty());
  }

  static Stream<TransferVariant> safe() {
    return TransferVariant.all().stream().filter(each -> each.refusals().isEmpty());
  }

  @BeforeAll
  static void deploy(@TempDir Path folder) throws IOException {
    Path source = Files.writeString(
        folder.resolve("Variants.java"),
        TransferVariant.all().stream()
            .map(TransferVariant::source)
            .collect(Collectors.joining("", TransferVariant.HEADER, "")));
    assertThat(ToolProvider.getSystemJavaCompiler()
            .run(null, null, null, "-proc:none", "-d", folder.toString(), source.toString()))
        .isZero();
    classes = new URLClassLoader(
        new URL[] {folder.toUri().toURL()}, TransferVariantsTest.class.getClassLoader());
    refusals =
        String.valueOf(catchThrowable(() -> start(unsafe()).close())).lines().toList();
    application = start(safe());
    pool = new ForkJoinPool(3);
  }

  private static Application start(Stream<TransferVariant> variants) {
    Stream<Class<?>> beans = variants.flatMap(
        each -> Stream.of("Account", "Bank", "Client").map(name -> load(each, name)));
    return WithFaultTolerance.start(classes, beans);
  }

  private static Class<?> load(TransferVariant variant, String name) {
    try {
      return classes.loadClass(variant.prefix() + name);
    } catch (ClassNotFoundException missing) {
      throw new IllegalStateException(missing);
    }
  }

  @AfterAll
  static void stop() throws IOException {
    pool.shutdown();
    application.close();
    classes.close();
  }

  @ParameterizedTest
  @MethodSource("unsafe")
  void the_deployment_names_each_mistake(TransferVariant variant) {
    assertThat(refusals.stream()
            .filter(line -> line.contains(variant.prefix()))
            .collect(Collectors.joining()))
        .contains(variant.refusals());
  }

  @ParameterizedTest
  @MethodSource("safe")
  void the_transfer_happens_once_or_fails_without_effect(TransferVariant variant) {
    Set<Change> changes = variant.changes();
    Customer customer = (Customer) application.get(load(variant, "Client"));
    String payee = changes.contains(Change.SAME_ID_TWICE) ? "payer" : "payee";
    Executor caller = changes.contains(Change.CALLER_IN_FORK_JOIN_POOL) ? pool : Runnable::run;
    long moved = 0;
    for (Disturbance disturbance : Disturbance.values()) {
      PENDING.set(disturbance);
      Throwable failure = catchThrowable(
          CompletableFuture.runAsync(
                  () -> customer.transfer("payer", payee, new ArrayDeque<>(List.of(10L, 500L))),
                  caller)::join);

      assertThat(PENDING).hasValue(Disturbance.NONE);
      if (isRepeatedWithChangedArgument(variant, disturbance)) {
        assertThat(failure)
            .cause()
            .isInstanceOf(UnitAbortedException.class)
            .hasMessageContaining("parameter 3 (Queue");
      } else if (succeeds(changes, disturbance)) {
        assertThat(failure).as("after %s", disturbance).isNull();
        moved += changes.contains(Change.SAME_ID_TWICE) ? 0 : 10;
      } else {
        assertThat(failure).hasRootCauseMessage(disturbance.name());
      }
      assertThat(List.of(
              customer.account("payer").balance(), customer.account(payee).balance()))
          .as("after %s", disturbance)
          .containsExactly(-moved, moved);
    }
  }

  /** An entity gets copies. */
  private static boolean isRepeatedWithChangedArgument(
      TransferVariant variant, Disturbance disturbance) {
    return !variant.byEntity()
        && variant.changes().contains(Change.MUTABLE_ARGUMENT)
        && disturbance != Disturbance.NONE
        && succeeds(variant.changes(), disturbance);
  }

  /** An exception that the method catches reaches no interceptor. */
  private static boolean succeeds(Set<Change> changes, Disturbance disturbance) {
    return switch (disturbance) {
      case NONE, CONFLICT -> true;
      case METHOD_THROWS -> changes.contains(Change.RETRY);
      case PAYEE_THROWS ->
        changes.contains(Change.RETRY) && !changes.contains(Change.CAUGHT_EXCEPTION);
    };
  }
}
