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
import com.tngtech.archunit.junit.CacheMode;
import com.tngtech.archunit.lang.ArchRule;
import com.tngtech.archunit.lang.CompositeArchRule;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.concurrent.Executor;
import java.util.stream.Stream;

@AnalyzeClasses(
    packages = "io.supervised",
    importOptions = ImportOption.DoNotIncludeTests.class,
    cacheMode = CacheMode.PER_CLASS) // the imported classes take half of the heap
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
          "java.util.regex",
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
      .resideOutsideOfPackage("io.supervised.engine.cluster..")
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
   * The packages of the engine from the lowest to the highest, each with the packages that it may use. A class is public so that these can see it, and
   * for no one else.
   */
  @ArchTest
  static void each_package_uses_only_the_listed_packages(JavaClasses classes) {
    Map<String, String> uses = new LinkedHashMap<>();
    uses.put("problem", ""); // every package may report problems
    uses.put("text", ""); // and parse text

    uses.put("format", ""); // and ask for the format level
    uses.put("thread", ""); // and create threads
    uses.put("core", "");
    uses.put("codec", "");
    uses.put("stub", "");
    uses.put("state.tree", "");
    uses.put("state.mapping", "codec state.tree");
    uses.put("state", "codec state.mapping state.tree stub");
    uses.put("ledger", "codec state state.mapping state.tree stub");
    uses.put("tls", "");
    uses.put("peer", "core tls");
    uses.put("jdbc", "");
    uses.put("tiebreak", "core jdbc peer");
    uses.put("log", "core peer");
    uses.put("registry", "core state");
    uses.put("commit", "codec ledger state stub");
    uses.put("executor", "log");
    uses.put("bean", "log state stub");
    uses.put("metrics", "bean");
    uses.put("child", "bean codec commit executor ledger log metrics state stub");
    uses.put("group", "bean registry");
    uses.put("event", "log registry");
    uses.put("jfr", "event");
    uses.put("call", "bean child codec core jfr ledger stub");
    uses.put("spill", "registry");
    uses.put("memory", "registry");
    uses.put("store", "core jdbc registry spill");
    uses.put("replica", "call core registry spill state store");
    uses.put("cluster.jgroups", "call core log peer tls");
    uses.put("cluster", "call cluster.jgroups core log peer registry replica spill store tls");
    uses.put("placement", "core registry");
    uses.put("segment", "bean child core group registry state");
    uses.put("hosting", "bean child core group ledger memory registry segment state store");
    uses.put("options", "call child cluster executor peer placement segment tiebreak tls");
    uses.put("directory", "bean child codec core group log placement registry segment");
    uses.put("operation", "call core directory log memory placement registry segment stub");
    uses.put("lock", "bean call child codec registry state");
    uses.put("backup", "core directory ledger lock operation placement registry segment state");
    uses.put("passivation", "bean call child codec hosting log operation registry segment state");
    uses.put("recovery", "bean codec core event log registry replica spill state store");
    uses.put("rollout", "bean core operation placement registry state");
    uses.put(
        "operator",
        "bean call child codec commit core directory hosting ledger metrics peer registry segment state store stub");
    uses.put(
        "node",
        "backup bean call child cluster codec core directory event executor group hosting jdbc lock log memory metrics operation operator options passivation peer placement recovery registry replica rollout segment state state.mapping store tiebreak tls");
    uses.put(
        "admin",
        "admin.cli admin.http backup bean child event ledger lock metrics operator options store tls");
    CompositeArchRule.of(uses.entrySet().stream()
            .map(use -> keepsTo(use.getKey(), use.getValue()))
            .toList())
        .check(classes);
  }

  private static ArchRule keepsTo(String user, String others) {
    String[] allowed = Stream.concat(
            Stream.of(user, "problem", "text", "format", "thread"), Stream.of(others.split(" ")))
        .filter(name -> !name.isEmpty())
        .map(name -> ENGINE + "." + name)
        .toArray(String[]::new);
    return noClasses()
        .that()
        .resideInAPackage(ENGINE + "." + user)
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
