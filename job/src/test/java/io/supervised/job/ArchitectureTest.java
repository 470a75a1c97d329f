package io.supervised.job;

import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.classes;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;
import static com.tngtech.archunit.library.dependencies.SlicesRuleDefinition.slices;

import com.tngtech.archunit.core.importer.ImportOption;
import com.tngtech.archunit.junit.AnalyzeClasses;
import com.tngtech.archunit.junit.ArchTest;
import com.tngtech.archunit.lang.ArchRule;
import io.supervised.engine.testing.MessageTextRule;

@AnalyzeClasses(
    packages = "io.supervised.job",
    importOptions = ImportOption.DoNotIncludeTests.class)
class ArchitectureTest {

  @ArchTest
  static final ArchRule uses_only_the_public_api = classes()
      .should()
      .onlyDependOnClassesThat()
      .resideInAnyPackage(
          "io.supervised",
          "io.supervised.event",
          "io.supervised.spi",
          "io.supervised.job..",
          "java..",
          "jakarta..",
          "org.jspecify..");

  @ArchTest
  static final ArchRule has_no_cycles =
      slices().matching("io.supervised.(**)").should().beFreeOfCycles();

  @ArchTest
  static final ArchRule the_rows_know_no_jobs = noClasses()
      .that()
      .resideInAPackage("..job.rows")
      .should()
      .dependOnClassesThat()
      .resideInAnyPackage("io.supervised", "..job", "..job.core", "..job.owner");

  @ArchTest
  static final ArchRule the_core_is_pure = classes()
      .that()
      .resideInAPackage("..job.core")
      .should()
      .onlyDependOnClassesThat()
      .resideInAnyPackage(
          "..job.core",
          "..job.rows",
          "io.supervised.spi",
          "java.lang..",
          "java.util",
          "java.util.function",
          "java.util.stream",
          "java.time..",
          "org.jspecify..");

  @ArchTest
  static final ArchRule no_message_text_decides = MessageTextRule.NO_MESSAGE_TEXT_DECIDES;
}
