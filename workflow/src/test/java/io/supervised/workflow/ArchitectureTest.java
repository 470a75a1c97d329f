package io.supervised.workflow;

import static com.tngtech.archunit.core.domain.JavaClass.Predicates.belongToAnyOf;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideInAnyPackage;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.classes;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;

import com.tngtech.archunit.core.importer.ImportOption;
import com.tngtech.archunit.junit.AnalyzeClasses;
import com.tngtech.archunit.junit.ArchTest;
import com.tngtech.archunit.lang.ArchRule;
import io.supervised.engine.base.stub.DiscardedFutures;
import io.supervised.engine.base.stub.ExceptionHandler;
import io.supervised.engine.base.stub.LambdaCall;
import io.supervised.engine.testing.MessageTextRule;

@AnalyzeClasses(
    packages = "io.supervised.workflow",
    importOptions = ImportOption.DoNotIncludeTests.class)
class ArchitectureTest {

  @ArchTest
  static final ArchRule uses_only_the_public_api_and_the_inspection = classes()
      .should()
      .onlyDependOnClassesThat(resideInAnyPackage(
              "io.supervised",
              "io.supervised.spi",
              "io.supervised.workflow",
              "java..",
              "jakarta..",
              "org.jspecify..")
          .or(belongToAnyOf(ExceptionHandler.class, LambdaCall.class, DiscardedFutures.class)));

  @ArchTest
  static final ArchRule two_files_use_the_inspection = noClasses()
      .that()
      .haveNameNotMatching(".*\\.(EnclosingHandlers|StepSite)(\\$.*)?")
      .should()
      .dependOnClassesThat()
      .resideInAnyPackage("io.supervised.engine..", "io.supervised.cdi..");

  @ArchTest
  static final ArchRule no_message_text_decides = MessageTextRule.NO_MESSAGE_TEXT_DECIDES;
}
