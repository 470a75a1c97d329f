package io.supervised.engine.testing;

import static com.tngtech.archunit.core.domain.JavaAccess.Predicates.targetOwner;
import static com.tngtech.archunit.core.domain.JavaCall.Predicates.target;
import static com.tngtech.archunit.core.domain.properties.HasName.Predicates.nameMatching;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;

import com.tngtech.archunit.lang.ArchRule;

/** The rule of all modules that run in a container. They are compiled against CDI 4, and must also run on CDI 3. */
public final class CdiVersionRule {

  public static final ArchRule NOTHING_IS_USED_THAT_CDI_3_LACKS = noClasses()
      .that()
      // These two run only on Quarkus and on Weld SE.
      .resideOutsideOfPackages("io.supervised.cdi.quarkus", "io.supervised.junit")
      .should()
      .dependOnClassesThat(nameMatching(
          "jakarta\\.enterprise\\..*\\.(Instance\\$Handle|BeanContainer|Startup|Shutdown)"))
      .orShould()
      .callMethodWhere(target(nameMatching("getHandle|handles|handlesStream"))
          .and(targetOwner(nameMatching("jakarta\\.enterprise\\..*"))))
      .because("TomEE 9 has CDI 3.0");

  private CdiVersionRule() {}
}
