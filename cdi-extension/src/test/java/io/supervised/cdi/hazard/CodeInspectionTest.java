package io.supervised.cdi.hazard;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.supervised.AcceptUnsafe;
import io.supervised.SupervisedEntity;
import io.supervised.cdi.Application;
import io.supervised.cdi.hazard.InspectedBeans.Accepting;
import io.supervised.cdi.hazard.InspectedBeans.Bank;
import io.supervised.cdi.hazard.InspectedBeans.Early;
import io.supervised.cdi.hazard.InspectedBeans.Forking;
import io.supervised.cdi.hazard.InspectedBeans.Harmless;
import io.supervised.cdi.hazard.InspectedBeans.Intercepted;
import io.supervised.cdi.hazard.InspectedBeans.Keyed;
import io.supervised.cdi.hazard.InspectedBeans.Nosy;
import io.supervised.cdi.hazard.InspectedBeans.ParallelPayroll;
import io.supervised.cdi.hazard.InspectedBeans.Polite;
import io.supervised.cdi.hazard.InspectedBeans.QuietUnit;
import io.supervised.cdi.hazard.InspectedBeans.Repeating;
import io.supervised.cdi.hazard.InspectedBeans.Replaced;
import io.supervised.cdi.hazard.InspectedBeans.Template;
import io.supervised.cdi.hazard.InspectedBeans.UsesQuietHelper;
import io.supervised.cdi.hazard.InspectedBeans.Whole;
import io.supervised.engine.testing.TestPorts;
import java.io.IOException;
import java.io.InputStream;
import java.net.URL;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

/** Each method of these beans is named after the way in which it is written. */
class CodeInspectionTest {
  /** The id of each hazard, with the first method that it names. */
  private static List<String> hazardsOf(Class<?>... beans) {
    CodeInspection inspection = new CodeInspection();
    Stream.of(beans).forEach(inspection::see);
    List<Class<?>> entities = Stream.of(beans)
        .filter(bean -> bean.isAnnotationPresent(SupervisedEntity.class))
        .toList();
    CodeInspection.Findings found = inspection.inspect(entities, any -> true, false);
    return found.refusals().stream()
        .map(message -> message.replaceFirst("SUPV0*(\\d+).*?\\.(\\w+)\\(.*", "$1 $2"))
        .toList();
  }

  @Test
  void fields_and_private_methods_of_a_stub_are_found() {
    assertThat(hazardsOf(Nosy.class))
        .containsExactlyInAnyOrder(
            "108 inSuperclass",
            "108 privateMethod",
            "108 field",
            "108 either",
            "108 lambda",
            "108 reference",
            "108 parameter",
            "108 result",
            "108 helper",
            "108 run");
  }

  @Test
  void correct_code_is_not_reported() {
    assertThat(hazardsOf(Polite.class, Whole.class, Harmless.class, Template.class))
        .isEmpty();
  }

  @Test
  void units_that_no_interceptor_sees_are_found() {
    assertThat(hazardsOf(Bank.class))
        .containsExactlyInAnyOrder(
            "8600 direct",
            "8600 indirect",
            "8600 lambda",
            "8600 reference",
            "8600 scheduled",
            "8601 caught",
            "8602 hiddenThroughProxy");
  }

  @Test
  void keys_without_effect_are_found() {
    assertThat(hazardsOf(Keyed.class)).containsExactlyInAnyOrder("8606 batch", "8607 withoutUnit");
  }

  @Test
  void a_fallback_has_the_unit_of_the_method_that_it_replaces() {
    assertThat(hazardsOf(Replaced.class)).containsExactly("8600 plain");
  }

  @Test
  void threads_that_a_unit_starts_are_found() {
    assertThat(hazardsOf(Polite.class, Forking.class, ParallelPayroll.class, Template.class))
        .containsExactlyInAnyOrder(
            "8603 stream",
            "8603 inUnit",
            "8603 stage",
            "8603 callback",
            "8603 upstream",
            "8603 collector",
            "8603 field",
            "8603 wrapped",
            "8603 collected",
            "8603 event",
            "8603 thread",
            "8603 otherBean");
  }

  @Test
  void catches_inside_all_interceptors_are_found() {
    assertThat(hazardsOf(Intercepted.class, Repeating.class))
        .containsExactlyInAnyOrder("8604 repeat", "8604 pay");
  }

  @Test
  void catches_outside_all_interceptors_are_found_only_within_a_unit() {
    assertThat(hazardsOf(Early.class, QuietUnit.class)).isEmpty();
    assertThat(hazardsOf(Early.class, QuietUnit.class, UsesQuietHelper.class))
        .containsExactly("8604 swallow");
  }

  @Test
  void a_deployment_fails_with_all_hazards() {
    assertThatThrownBy(() -> Application.start(TestPorts.draw(), Map.of(), Nosy.class, Bank.class)
            .close())
        .hasMessageContainingAll("SUPV00108", "Nosy.privateMethod()", "SUPV08600", "Bank.direct()");
  }

  @Test
  void an_accepted_finding_hides_no_other() {
    assertThat(hazardsOf(Polite.class, Accepting.class))
        .containsExactly("8603 otherId", "8608 replaced");
  }

  @Test
  void a_class_without_a_class_file_is_refused() throws Exception {
    Class<?> hidden = new WithoutResources().define(Unreadable.class);
    assertThat(
            new CodeInspection().inspect(List.of(hidden), any -> false, false).refusals())
        .singleElement()
        .asString()
        .startsWith("SUPV08605");
    Class<?> accepting = new WithoutResources().define(UnreadableByDesign.class);
    assertThat(new CodeInspection()
            .inspect(List.of(accepting), any -> false, false)
            .refusals())
        .isEmpty();
  }

  static class Unreadable {}

  static class UnreadableByDesign {
    @AcceptUnsafe("SUPV08605")
    UnreadableByDesign() {}
  }

  private static final class WithoutResources extends ClassLoader {
    WithoutResources() {
      super(CodeInspectionTest.class.getClassLoader());
    }

    Class<?> define(Class<?> original) throws IOException {
      try (InputStream file =
          getParent().getResourceAsStream(original.getName().replace('.', '/') + ".class")) {
        byte[] bytes = file.readAllBytes();
        return defineClass(original.getName(), bytes, 0, bytes.length);
      }
    }

    @Override
    public @Nullable URL getResource(String name) {
      return null;
    }
  }
}
