package io.supervised.workflow;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.supervised.AcceptUnsafe;
import io.supervised.SupervisedEntity;
import io.supervised.cdi.SupervisedExtension;
import io.supervised.cdi.hazard.CodeInspection;
import jakarta.enterprise.inject.se.SeContainerInitializer;
import jakarta.enterprise.inject.spi.DefinitionException;
import java.io.StringReader;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.concurrent.locks.Lock;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** The steps in exception handlers that fail a deployment, and the right programs that resemble them. */
@Tag("proves:workflow-cancellation")
class HandlersAtDeploymentTest {

  abstract static class Base extends Workflow<String, String> {
    /** Stands for an injected service. */
    Runnable metrics;

    @Override
    protected String run(Steps steps, String input) {
      act(steps);
      return input;
    }

    abstract void act(Steps steps);

    static void step(Steps steps, String name) {
      steps.run(name, key -> {});
    }

    static void apply(Runnable code) {
      code.run();
    }
  }

  abstract static class Template extends Base {
    @Override
    void act(Steps steps) {
      try {
        step(steps, "work");
      } finally {
        after(steps);
      }
    }

    void after(Steps steps) {
      step(steps, "release");
    }
  }

  record Booking(Steps steps) implements AutoCloseable {
    @Override
    public void close() {
      Base.step(steps, "release");
    }
  }

  static final class Saga {
    private final Deque<Runnable> undo = new ArrayDeque<>();

    void add(Runnable compensation) {
      undo.push(compensation);
    }

    void compensate() {
      while (!undo.isEmpty()) {
        undo.pop().run();
      }
    }
  }

  interface CleanUps {
    class Inherited extends Template {}

    class WaitInFinally extends Base {
      @Override
      void act(Steps steps) {
        try {
          metrics.run();
        } finally {
          steps.sleep("settle", Duration.ofDays(1));
        }
      }
    }

    class Resource extends Base {
      @Override
      void act(Steps steps) {
        try (Booking _ = new Booking(steps)) {
          step(steps, "work");
        }
      }
    }

    class LambdaResource extends Base {
      @Override
      void act(Steps steps) {
        try (AutoCloseable _ = rent(steps)) {
          step(steps, "work");
        } catch (Exception failed) {
          throw new IllegalStateException(failed);
        }
      }

      private AutoCloseable rent(Steps steps) {
        return () -> step(steps, "release");
      }
    }

    class RethrownError extends Base {
      @Override
      void act(Steps steps) {
        try {
          step(steps, "work");
        } catch (WorkflowFailure | Error any) {
          List.of("a", "b").forEach(name -> step(steps, name));
          throw any;
        }
      }
    }

    class PassedFunction extends Base {
      @Override
      void act(Steps steps) {
        bracket(() -> step(steps, "work"), () -> step(steps, "release"));
      }

      private static void bracket(Runnable body, Runnable after) {
        try {
          body.run();
        } finally {
          after.run();
        }
      }
    }
  }

  interface Undos {
    class Rethrowing extends Base {
      @Override
      void act(Steps steps) {
        try {
          steps.sleep("payment", Duration.ofDays(1));
        } catch (WorkflowFailure failure) {
          steps.unit("undo", () -> {});
          throw failure;
        }
      }
    }

    class Wrapping extends Base {
      @Override
      void act(Steps steps) {
        try {
          step(steps, "work");
        } catch (Exception failure) {
          try {
            step(steps, "undo");
          } catch (WorkflowFailure further) {
            failure.addSuppressed(further);
          }
          throw new WorkflowFailure(failure.getMessage());
        }
      }
    }

    class Listed extends Base {
      @Override
      void act(Steps steps) {
        List<Runnable> undo = new ArrayList<>();
        try {
          undo.add(() -> step(steps, "undo"));
          step(steps, "work");
        } catch (RuntimeException failure) {
          undo.reversed().forEach(Runnable::run);
          throw failure;
        }
      }
    }

    class WithHelper extends Base {
      @Override
      void act(Steps steps) {
        Saga saga = new Saga();
        try {
          saga.add(() -> step(steps, "undo"));
          step(steps, "work");
        } catch (WorkflowFailure failure) {
          saga.compensate();
          throw failure;
        }
      }
    }
  }

  interface CaughtWaits {
    class Alerting extends Base {
      @Override
      void act(Steps steps) {
        try {
          steps.sleep("payment", Duration.ofDays(1));
        } catch (Throwable any) {
          System.err.println(any);
          metrics.run();
        }
      }
    }

    class AlertingInHelper extends Base {
      @Override
      void act(Steps steps) {
        try {
          step(steps, "work");
        } catch (Throwable any) {
          alert(any);
          throw any;
        }
      }

      private void alert(Throwable failure) {
        System.err.println(failure);
        metrics.run();
      }
    }

    class Spinning extends Base {
      @Override
      void act(Steps steps) {
        for (int round = 0; ; round++) {
          try {
            step(steps, "work " + round);
            return;
          } catch (Throwable any) {
            System.err.println(any.getMessage());
          }
        }
      }
    }
  }

  interface RightPrograms {
    class PassingErrorsOn extends Base {
      @Override
      void act(Steps steps) {
        try {
          step(steps, "tested");
        } catch (Throwable any) {
          if (any instanceof Error error) {
            throw error;
          }
          metrics.run();
        }
        for (int round = 0; ; round++) {
          try {
            step(steps, "passed " + round);
            return;
          } catch (Throwable any) {
            throwIfFatal(any);
            metrics.run();
          }
        }
      }

      private static void throwIfFatal(Throwable any) {
        if (any instanceof Error error) {
          throw error;
        }
      }
    }

    class CollectingFailures extends Base {
      @Override
      void act(Steps steps) {
        List<Throwable> failures = new ArrayList<>();
        for (String item : List.of("a", "b")) {
          try {
            step(steps, item);
          } catch (Throwable any) {
            failures.add(any);
            System.err.println(failures);
          }
        }
        while (true) {
          try {
            step(steps, "work " + failures.size());
            return;
          } catch (Throwable any) {
            failures.add(any);
            steps.sleep("pause " + failures.size(), Duration.ofDays(1));
          }
        }
      }
    }

    class Overriding extends Template {
      @Override
      void after(Steps steps) {
        metrics.run();
      }
    }

    class LoggingAndUnlocking extends Base {
      @Override
      void act(Steps steps) {
        Lock lock = new ReentrantLock();
        List<Runnable> tasks = List.of(() -> step(steps, "task"));
        lock.lock();
        try {
          tasks.forEach(Runnable::run);
          apply(() -> step(steps, "work"));
        } finally {
          lock.unlock();
          metrics.run();
          apply(() -> System.out.println(steps.id() + tasks.size()));
        }
        step(steps, "next");
      }
    }

    class ResourceInStep extends Base {
      @Override
      void act(Steps steps) {
        steps.call("read", key -> {
          try (StringReader reader = new StringReader(key)) {
            return reader.read();
          } finally {
            steps.postpone(Duration.ZERO);
          }
        });
        new Booking(steps).close();
      }
    }

    class Alternative extends Base {
      @Override
      void act(Steps steps) {
        try {
          step(steps, "first carrier");
        } catch (WorkflowFailure failure) {
          if (!steps.<Boolean>call("second carrier", key -> true)) {
            throw failure;
          }
        }
      }
    }

    class Repeating extends Base {
      @Override
      void act(Steps steps) {
        for (int round = 0; ; round++) {
          try {
            step(steps, "work " + round);
            return;
          } catch (WorkflowFailure failure) {
            if (round == 3) {
              throw failure;
            }
            step(steps, "reset " + round);
          }
        }
      }
    }

    /** As Kotlin compiles {@code runCatching} and {@code getOrElse}. */
    class RunCatching extends Base {
      @Override
      void act(Steps steps) {
        if (attempt(() -> steps.call("first", key -> 1)) instanceof Throwable) {
          step(steps, "second");
        }
        try {
          step(steps, "third");
        } catch (Throwable any) {
          step(steps, "fourth");
        }
      }

      private static Object attempt(Supplier<Object> code) {
        try {
          return code.get();
        } catch (Throwable any) {
          return any;
        }
      }
    }

    class Rejecting extends Base {
      @Override
      void act(Steps steps) {
        try {
          metrics.run();
        } catch (RuntimeException invalid) {
          step(steps, "reject");
          throw new WorkflowFailure("invalid");
        }
        try {
          step(steps, "work");
        } catch (WorkflowFailure failure) {
          throw failure;
        } catch (RuntimeException bug) {
          step(steps, "alert");
          throw bug;
        }
      }
    }

    class Registering extends Base {
      @Override
      void act(Steps steps) {
        try {
          step(steps, "work");
        } catch (WorkflowFailure failure) {
          steps.onFailure(() -> step(steps, "apologize"));
          throw failure;
        } finally {
          steps.onEnd(() -> step(steps, "release"));
        }
      }
    }

    class AlertInCleanUp extends Base {
      @Override
      void act(Steps steps) {
        register(steps, () -> release(steps));
      }

      private static void register(Steps steps, Runnable cleanUp) {
        steps.onEnd(cleanUp);
      }

      private static void release(Steps steps) {
        try {
          step(steps, "release");
        } catch (WorkflowFailure failure) {
          step(steps, "alert");
          throw failure;
        }
      }
    }

    class Accepted extends Base {
      @Override
      @AcceptUnsafe("SUPV08753")
      void act(Steps steps) {
        try {
          step(steps, "charge");
        } catch (WorkflowFailure declined) {
          step(steps, "ask for another card");
          throw declined;
        }
      }
    }
  }

  private static List<String> findingsOf(Class<?>... workflows) {
    CodeInspection inspection = new CodeInspection();
    Stream.of(workflows).forEach(inspection::see);
    return inspection.inspectWorkflows(List.of(workflows));
  }

  static Class<?>[] cleanUps() {
    return CleanUps.class.getDeclaredClasses();
  }

  static Class<?>[] undos() {
    return Undos.class.getDeclaredClasses();
  }

  static Class<?>[] caughtWaits() {
    return CaughtWaits.class.getDeclaredClasses();
  }

  static Class<?>[] rightPrograms() {
    return RightPrograms.class.getDeclaredClasses();
  }

  @ParameterizedTest
  @MethodSource("cleanUps")
  void a_step_in_a_clean_up_is_refused(Class<?> workflow) {
    assertThat(findingsOf(workflow)).singleElement().asString().contains("SUPV08752", "onEnd");
  }

  @ParameterizedTest
  @MethodSource("undos")
  void an_undo_in_a_catch_block_is_refused(Class<?> workflow) {
    assertThat(findingsOf(workflow))
        .singleElement()
        .asString()
        .contains("SUPV08753", workflow.getName() + ".act()", "onFailure");
  }

  @ParameterizedTest
  @MethodSource("caughtWaits")
  void a_handler_that_acts_on_a_wait_is_refused(Class<?> workflow) {
    assertThat(findingsOf(workflow)).singleElement().asString().startsWith("SUPV08732");
  }

  @ParameterizedTest
  @MethodSource("rightPrograms")
  void a_right_program_is_not(Class<?> workflow) {
    assertThat(findingsOf(workflow)).isEmpty();
  }

  @SupervisedEntity
  public static class Refused extends ReleasedTrip.Original {}

  @Test
  @Tag("nodes")
  void a_node_lists_all_findings_and_does_not_start() {

    SeContainerInitializer container = SeContainerInitializer.newInstance()
        .disableDiscovery()
        .addExtensions(new SupervisedExtension())
        .addBeanClasses(Refused.class, ReleasedTrip.World.class, Workflows.class);
    assertThatThrownBy(() -> container.initialize().close())
        .isInstanceOf(DefinitionException.class)
        .hasMessageMatching("(?s).*(SUPV08752.*){3}SUPV08753.*");
  }

  @Test
  void workflows_that_share_a_base_class_have_only_their_own_findings() {
    Class<?>[] all = Stream.of(cleanUps(), undos(), rightPrograms())
        .flatMap(Stream::of)
        .toArray(Class<?>[]::new);
    assertThat(findingsOf(all))
        .containsExactlyInAnyOrderElementsOf(
            Stream.of(all).flatMap(each -> findingsOf(each).stream()).toList());
  }
}
