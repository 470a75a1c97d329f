package io.supervised.workflow;

import static com.tngtech.archunit.core.domain.JavaClass.Predicates.belongToAnyOf;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideInAnyPackage;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.classes;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;

import com.tngtech.archunit.core.importer.ImportOption;
import com.tngtech.archunit.junit.AnalyzeClasses;
import com.tngtech.archunit.junit.ArchTest;
import com.tngtech.archunit.lang.ArchRule;
import io.supervised.cdi.hazard.CodeDecisions;
import io.supervised.cdi.repetition.ObjectSnapshot;
import io.supervised.engine.base.stub.CleanUpCode;
import io.supervised.engine.base.stub.ExceptionHandler;
import io.supervised.engine.base.stub.LambdaCall;
import io.supervised.engine.testing.MessageTextRule;
import java.util.regex.Pattern;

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
          .or(belongToAnyOf(
              CleanUpCode.class,
              CodeDecisions.class,
              ExceptionHandler.class,
              LambdaCall.class,
              ObjectSnapshot.class)));

  @ArchTest
  static final ArchRule three_files_use_the_inspection = noClasses()
      .that()
      .haveNameNotMatching(".*\\.(ClassFileFacts|Place|StepCaptures)(\\$.*)?")
      .should()
      .dependOnClassesThat()
      .resideInAnyPackage("io.supervised.engine..", "io.supervised.cdi..");

  @ArchTest
  static final ArchRule one_class_lets_an_inspection_decide = noClasses()
      .that()
      .haveNameNotMatching(Pattern.quote(Place.class.getName()) + "(\\$.*)?")
      .should()
      .dependOnClassesThat(belongToAnyOf(CodeDecisions.class, CleanUpCode.class))
      .because("these decisions are frozen, and a new inspection may only warn");

  @ArchTest
  static final ArchRule it_asks_the_frozen_decisions =
      noClasses().should().callMethod(CleanUpCode.class, "of", Class.class);

  @ArchTest
  static final ArchRule no_message_text_decides = MessageTextRule.NO_MESSAGE_TEXT_DECIDES;
}
