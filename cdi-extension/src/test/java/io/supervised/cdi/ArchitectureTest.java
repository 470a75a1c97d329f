package io.supervised.cdi;

import static com.tngtech.archunit.base.DescribedPredicate.not;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.equivalentTo;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideInAPackage;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideInAnyPackage;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.simpleName;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.fields;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;
import static org.assertj.core.api.Assertions.assertThat;

import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.importer.ImportOption;
import com.tngtech.archunit.core.importer.Location;
import com.tngtech.archunit.junit.AnalyzeClasses;
import com.tngtech.archunit.junit.ArchTest;
import com.tngtech.archunit.junit.CacheMode;
import com.tngtech.archunit.lang.ArchRule;
import io.supervised.cdi.hazard.ParallelArguments;
import io.supervised.engine.base.stub.ExceptionHandler;
import io.supervised.engine.base.stub.MemberUseReader;
import io.supervised.engine.base.stub.MethodCode;
import io.supervised.engine.testing.MessageTextRule;
import io.supervised.engine.testing.WaitRule;
import jakarta.enterprise.inject.spi.CDI;
import java.util.stream.Collectors;
import org.eclipse.microprofile.config.ConfigProvider;

@AnalyzeClasses(
    packages = "io.supervised",
    importOptions = {ImportOption.DoNotIncludeTests.class, ArchitectureTest.WithoutEngine.class},
    cacheMode = CacheMode.PER_CLASS)
class ArchitectureTest {

  /** The engine is compiled without CDI, MicroProfile Config and the extension, and its classes would fill the heap. */
  static final class WithoutEngine implements ImportOption {
    @Override
    public boolean includes(Location location) {
      return !location.contains("/io/supervised/engine/");
    }
  }

  /** The count includes {@code package-info}. */
  @ArchTest
  static void no_package_has_more_than_35_files(JavaClasses classes) {
    assertThat(classes.stream()
            .filter(type -> type.isTopLevelClass() && !type.getSimpleName().contains("$"))
            .map(JavaClass::getPackageName)
            .filter(name -> name.startsWith("io.supervised.cdi"))
            .collect(Collectors.groupingBy(name -> name, Collectors.counting())))
        .isNotEmpty()
        .allSatisfy((name, files) -> assertThat(files).as(name).isLessThanOrEqualTo(35));
  }

  /** An inspection may refuse code, but never decides what commits. */
  @ArchTest
  static final ArchRule a_running_method_uses_no_inspection_except_to_be_refused = noClasses()
      .that()
      .resideInAnyPackage("io.supervised.cdi.repetition", "io.supervised.cdi.transaction")
      .should()
      .accessClassesThat(resideInAPackage("io.supervised.cdi.hazard")
          .and(not(equivalentTo(ParallelArguments.class))));

  @ArchTest
  static final ArchRule no_other_way_leads_to_the_class_files = noClasses()
      .that()
      .resideOutsideOfPackage("io.supervised.cdi.hazard")
      .should()
      .dependOnClassesThat()
      .belongToAnyOf(MemberUseReader.class, MethodCode.class, ExceptionHandler.class);

  @ArchTest
  static final ArchRule the_container_is_never_looked_up = noClasses()
      .that()
      .doNotHaveFullyQualifiedName("io.supervised.cdi.ContainerLocator")
      .and() // takes only the server's runtime from it, on the deploying thread
      .doNotHaveFullyQualifiedName("io.supervised.cdi.server.LibertyModules")
      .should()
      .callMethod(CDI.class, "current")
      .because(
          "it may return another container than this node's; what is read from a session has no other way");

  @ArchTest
  static final ArchRule configuration_is_looked_up_by_class_loader = noClasses()
      .should()
      .callMethod(ConfigProvider.class, "getConfig")
      .because("the thread may have no class loader, or another application's");

  @ArchTest
  static final ArchRule the_engine_does_not_know_the_extension = noClasses()
      .that()
      .resideOutsideOfPackage("io.supervised.cdi..")
      .should()
      .dependOnClassesThat()
      .resideInAPackage("io.supervised.cdi..");

  @ArchTest
  static final ArchRule no_library_of_the_cluster_in_the_extension = noClasses()
      .that()
      .resideInAPackage("io.supervised.cdi..")
      .should()
      .dependOnClassesThat()
      .resideInAnyPackage("org.jgroups..", "org.infinispan..");

  @ArchTest
  static final ArchRule the_extension_uses_the_engine_from_its_front = noClasses()
      .that()
      .resideInAPackage("io.supervised.cdi..")
      .should()
      .dependOnClassesThat(resideInAnyPackage(
              "io.supervised.engine.node",
              "io.supervised.engine.node.handoff",
              "io.supervised.engine.node.health",
              "io.supervised.engine.node.loop",
              "io.supervised.engine.node.probe",
              "io.supervised.engine.feature.query",
              "io.supervised.engine.node.schedule",
              "io.supervised.engine.node.watch",
              "io.supervised.engine.segment.command",
              "io.supervised.engine.segment.directory",
              "io.supervised.engine.segment.hosting",
              "io.supervised.engine.registry",
              "io.supervised.engine.core")
          .and(not(simpleName("IndexedFields")))); // it checks the definitions of beans

  @ArchTest
  static final ArchRule no_wait_runs_other_tasks = WaitRule.NO_WAIT_RUNS_OTHER_TASKS;

  @ArchTest
  static final ArchRule several_containers_share_a_jvm = fields()
      .that()
      .areStatic()
      .and()
      .areDeclaredInClassesThat()
      .resideInAPackage("io.supervised.cdi..")
      .should()
      .beFinal();

  @ArchTest
  static final ArchRule no_message_text_decides = MessageTextRule.NO_MESSAGE_TEXT_DECIDES;
}
