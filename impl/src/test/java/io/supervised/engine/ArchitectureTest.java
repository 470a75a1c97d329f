package io.supervised.engine;

import static com.tngtech.archunit.base.DescribedPredicate.not;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideInAPackage;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideInAnyPackage;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.classes;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.fields;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;

import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.importer.ImportOption;
import com.tngtech.archunit.junit.AnalyzeClasses;
import com.tngtech.archunit.junit.ArchTest;
import com.tngtech.archunit.lang.ArchRule;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.concurrent.Executor;
import java.util.stream.Stream;

@AnalyzeClasses(packages = "io.supervised", importOptions = ImportOption.DoNotIncludeTests.class)
class ArchitectureTest {

  private static final String ENGINE = "io.supervised.engine";

  @ArchTest
  static final ArchRule the_core_is_pure = classes()
      .that()
      .resideInAPackage("io.supervised.engine.core")
      .should()
      .onlyDependOnClassesThat()
      .resideInAnyPackage(
          "io.supervised.engine.core",
          "io.supervised",
          "java.lang..",
          "java.util",
          "java.util.function",
          "java.util.stream",
          "org.jspecify..")
      .because(
          "the protocol knows no clock, thread, random number, I/O or library: a simulator drives it");

  @ArchTest
  static final ArchRule the_core_reads_no_clock_and_draws_no_number = noClasses()
      .that()
      .resideInAPackage("io.supervised.engine.core")
      .should()
      .callMethod(System.class, "nanoTime")
      .orShould()
      .callMethod(System.class, "currentTimeMillis")
      .orShould()
      .callMethod(java.util.UUID.class, "randomUUID")
      .orShould()
      .callMethod(Math.class, "random")
      .orShould()
      .dependOnClassesThat()
      .belongToAnyOf(
          Thread.class, java.util.Random.class, java.util.Timer.class, java.util.Date.class);

  @ArchTest
  static final ArchRule jgroups_and_infinispan_stay_in_cluster = noClasses()
      .that()
      .resideOutsideOfPackage("io.supervised.engine.cluster")
      .should()
      .dependOnClassesThat()
      .resideInAnyPackage("org.jgroups..", "org.infinispan..");

  @ArchTest
  static final ArchRule no_cdi_in_the_engine = noClasses()
      .that()
      .resideInAPackage("io.supervised.engine..")
      .should()
      .dependOnClassesThat()
      .resideInAnyPackage("jakarta..", "org.eclipse.microprofile..", "io.supervised.cdi..");

  @ArchTest
  static final ArchRule the_api_knows_nothing_of_the_engine = noClasses()
      .that()
      .resideInAnyPackage("io.supervised", "io.supervised.event", "io.supervised.spi")
      .should()
      .dependOnClassesThat()
      .resideInAnyPackage(
          "io.supervised.engine..", "io.supervised.cdi..", "org.jgroups..", "org.infinispan..");

  @ArchTest
  static final ArchRule segments_only_decide = noClasses()
      .that()
      .resideInAPackage(ENGINE + ".segment")
      .should()
      .dependOnClassesThat()
      .resideInAnyPackage("java.nio..", "java.net..")
      .orShould()
      .dependOnClassesThat()
      .belongToAnyOf(Thread.class, Executor.class, java.util.Random.class)
      .orShould()
      .callMethod(System.class, "nanoTime")
      .orShould()
      .callMethod(System.class, "currentTimeMillis")
      .because("what waits, runs or reads a clock for them is in hosting");

  /**
   * The rooms of the engine from the lowest to the highest, each with the rooms that it may use. A class is public so that these can see it, and
   * for no one else.
   */
  @ArchTest
  static void each_room_uses_the_rooms_that_are_listed(JavaClasses classes) {
    Map<String, String> uses = new LinkedHashMap<>();
    uses.put("problem", ""); // every package may report problems
    uses.put("text", ""); // and parse text
    uses.put("core", "");
    uses.put("codec", "");
    uses.put("stub", "");
    uses.put("state", "codec stub");
    uses.put("tls", "");
    uses.put("peer", "core tls");
    uses.put("jdbc", "");
    uses.put("tiebreak", "core jdbc peer");
    uses.put("log", "core peer");
    uses.put("registry", "core state");
    uses.put("commit", "codec state stub");
    uses.put("child", "codec commit state stub");
    uses.put("group", "child registry");
    uses.put("event", "log registry");
    uses.put("flight", "event");
    uses.put("call", "child codec core flight stub");
    uses.put("store", "jdbc registry");
    uses.put("cluster", "call core peer registry store tls");
    uses.put("placement", "core registry");
    uses.put("segment", "child core group registry state");
    uses.put("hosting", "child core group registry segment state store");
    uses.put("options", "call child cluster peer placement segment tiebreak tls");
    uses.put("directory", "child codec core group log placement registry segment");
    uses.put("operation", "call core directory log placement registry segment stub");
    uses.put("lock", "call child codec registry state");
    uses.put("backup", "core directory lock operation placement registry segment state");
    uses.put(
        "node",
        "backup call child cluster codec core directory event group hosting lock log operation options peer placement registry segment state store tiebreak tls");
    uses.put("admin", "admin.cli admin.http backup child event lock options tls");
    uses.forEach((room, others) -> keepsTo(room, others).check(classes));
  }

  private static ArchRule keepsTo(String room, String others) {
    String[] allowed = Stream.concat(
            Stream.of(room, "problem", "text"), Stream.of(others.split(" ")))
        .filter(name -> !name.isEmpty())
        .map(name -> ENGINE + "." + name)
        .toArray(String[]::new);
    return noClasses()
        .that()
        .resideInAPackage(ENGINE + "." + room)
        .should()
        .dependOnClassesThat(resideInAPackage(ENGINE + "..").and(not(resideInAnyPackage(allowed))));
  }

  @ArchTest
  static final ArchRule several_nodes_share_a_jvm = fields()
      .that()
      .areStatic()
      .and()
      .areDeclaredInClassesThat()
      .resideInAPackage("io.supervised..")
      .should()
      .beFinal()
      .because("nodes in one JVM must not share state");
}
