package io.supervised.job;

import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.classes;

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
          "io.supervised.job",
          "java..",
          "jakarta..",
          "org.jspecify..");

  @ArchTest
  static final ArchRule no_message_text_decides = MessageTextRule.NO_MESSAGE_TEXT_DECIDES;
}
