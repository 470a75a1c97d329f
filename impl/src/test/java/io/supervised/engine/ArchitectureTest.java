package io.supervised.engine;

import static com.tngtech.archunit.base.DescribedPredicate.not;
import static com.tngtech.archunit.core.domain.JavaAccess.Predicates.targetOwner;
import static com.tngtech.archunit.core.domain.JavaCall.Predicates.target;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.assignableTo;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.equivalentTo;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideInAPackage;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideInAnyPackage;
import static com.tngtech.archunit.core.domain.properties.HasName.Predicates.name;
import static com.tngtech.archunit.core.domain.properties.HasName.Predicates.nameMatching;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.classes;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.fields;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;
import static com.tngtech.archunit.library.dependencies.SlicesRuleDefinition.slices;
import static org.assertj.core.api.Assertions.assertThat;

import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.domain.JavaMethod;
import com.tngtech.archunit.core.importer.ImportOption;
import com.tngtech.archunit.junit.AnalyzeClasses;
import com.tngtech.archunit.junit.ArchTest;
import com.tngtech.archunit.junit.CacheMode;
import com.tngtech.archunit.lang.ArchRule;
import com.tngtech.archunit.lang.CompositeArchRule;
import io.supervised.engine.jdbc.Dialect;
import io.supervised.engine.jdbc.DialectName;
import io.supervised.engine.testing.MessageTextRule;
import io.supervised.engine.testing.WaitRule;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.Executor;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

@AnalyzeClasses(
    packages = "io.supervised",
    importOptions = ImportOption.DoNotIncludeTests.class,
    cacheMode = CacheMode.PER_CLASS) // the imported classes take half of the heap
class ArchitectureTest {

  private static final String ENGINE = "io.supervised.engine";

  @ArchTest
  static final ArchRule the_timer_of_the_jdk_is_not_started = noClasses()
      .should()
      .callMethodWhere(target(nameMatching("orTimeout|completeOnTimeout|delayedExecutor")))
      .because("its thread retains the application's class loader; use Timeouts");

  @ArchTest
  static final ArchRule the_core_is_pure = classes()
      .that()
      .resideInAnyPackage(ENGINE + ".core..", ENGINE + ".base.retry")
      .should()
      .onlyDependOnClassesThat()
      .resideInAnyPackage(
          ENGINE + ".core..",
          ENGINE + ".base.retry",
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
      .resideInAnyPackage(ENGINE + ".core..", ENGINE + ".base.retry")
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
      .resideInAnyPackage(
          ENGINE + ".segment", ENGINE + ".segment.registrar", ENGINE + ".segment.entity")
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
   * The areas from the lowest to the highest, each with the areas that it may use. The root package connects them, and no area uses it.
   * {@code problem}, {@code ledger}, {@code metrics} and {@code operator} hold only wire types.
   */
  @ArchTest
  static void each_area_uses_only_the_listed_areas(JavaClasses classes) {
    String belowNode = "base core codec registry cluster child call segment problem ledger metrics";
    CompositeArchRule.of(uses("base", "problem"))
        .and(uses("core", "base.retry"))
        .and(uses("codec", "base problem"))
        .and(uses("registry", "base core codec problem"))
        .and(uses("cluster", "base core registry problem"))
        .and(uses("child", "base codec problem ledger metrics"))
        .and(uses("call", "base core codec child problem"))
        .and(uses("segment", "base core codec registry child call problem"))
        .and(uses("node", belowNode + " operator"))
        .and(uses("jdbc", "base core codec registry cluster problem"))
        .and(uses("feature", belowNode + " node jdbc"))
        .and(uses("admin", belowNode + " operator node jdbc feature"))
        .check(classes);
  }

  /** The command that checks a database opens its connections itself, and passes them to {@code jdbc}. */
  @ArchTest
  static final ArchRule all_sql_is_in_one_area = noClasses()
      .that()
      .resideInAPackage(ENGINE + "..")
      .and()
      .resideOutsideOfPackage(ENGINE + ".jdbc..")
      .and()
      .haveNameNotMatching(".*\\.CheckStoreCommand(\\$.*)?")
      .should()
      .dependOnClassesThat()
      .haveNameMatching("java\\.sql\\.(Connection|.*Statement|ResultSet)");

  /**
   * Code asks its {@code Dialect} for SQL. Without the subclasses and the names, it has nothing to compare one with. Only the command that prints the
   * schema takes a name, from its user.
   */
  @ArchTest
  static final ArchRule only_dialects_tell_databases_apart = noClasses()
      .that(not(assignableTo(Dialect.class)).and(not(equivalentTo(DialectName.class))))
      .should()
      .dependOnClassesThat(assignableTo(Dialect.class).and(not(equivalentTo(Dialect.class))))
      .orShould()
      .accessTargetWhere(targetOwner(equivalentTo(DialectName.class)).and(not(name("dialect"))));

  /** The plain word, which is no part of the name of a class or a package. */
  private static final String WORD = "(?<![.\\w-])workflows?(?![\\w-]|\\.\\w)";

  /** The only names of libraries in the engine, by file. Users see each, and none is that of a class, field or method. */
  private static final Map<String, String> SHOWN_NAMES = Map.of(
      // a command and its help
      "admin/cli/RootCommand.java",
      "WorkCommands\\.Workflows\\b",
      "admin/cli/WorkCommands.java",
      WORD + "|\\bWorkflows(?=\\(| extends)",
      // the texts that say who needs the outbox table
      "admin/cli/ScriptCommands.java",
      WORD,
      "feature/outbox/OutboxLog.java",
      WORD,
      // the kind of a problem, among those that the status ranks
      "admin/ProblemRanking.java",
      "\"workflow-stuck\"",
      // the names of children in a backup, which is read where their beans are absent
      "admin/backup/LiveNames.java",
      "\"(fencedLock-|fencedSemaphore-|supervisedRateLimit-|supervised-workflow-inbox/)\"");

  /** A library declares what the engine must know through the SPI. The names are strings, which only the sources show. */
  @ArchTest
  static void the_engine_names_no_library(JavaClasses unused) throws IOException {
    Pattern library = Pattern.compile("(?i)workflow|fenced_?(lock|semaphore)|(lock|semaphore)child"
        + "|rate_?limit(s|child)?\\b|supervised[-.](lock|job)");
    Path engine = Path.of("src/main/java", ENGINE.replace('.', '/'));
    Map<Path, String> sources = new TreeMap<>();
    try (Stream<Path> files = Files.walk(engine)) {
      for (Path file : files.filter(Files::isRegularFile).toList()) {
        sources.put(engine.relativize(file), Files.readString(file));
      }
    }
    SHOWN_NAMES.forEach((file, shown) -> {
      String source = sources.get(Path.of(file));
      assertThat(source).as("the exception for %s", file).containsPattern(shown);
      sources.put(Path.of(file), source.replaceAll(shown, ""));
    });
    assertThat(sources.entrySet().stream()
            .flatMap(source -> library
                .matcher(source.getValue())
                .results()
                .map(name -> name.group() + " in " + source.getKey())))
        .as("the names of libraries")
        .isEmpty();
  }

  @ArchTest
  static void the_wire_types_of_queries_have_no_logic(JavaClasses classes) {
    assertThat(classes.that(resideInAPackage(ENGINE + ".codec.index")))
        .filteredOn(type -> !type.getName().endsWith("package-info"))
        .isNotEmpty()
        .allSatisfy(type -> {
          assertThat(type.isRecord())
              .as("whether %s is a record", type.getName())
              .isTrue();
          assertThat(type.getMethods())
              .map(JavaMethod::getName)
              .filteredOn(name -> !name.matches("equals|hashCode|toString|\\$jacocoInit"))
              .as("the methods of %s", type.getName())
              .allMatch(name -> type.tryGetField(name).isPresent());
        });
  }

  @ArchTest
  static final ArchRule the_kernel_only_passes_queries_on = noClasses()
      .that()
      .resideOutsideOfPackages(
          ENGINE + ".feature..", ENGINE + ".jdbc..", ENGINE + ".admin..", ENGINE + ".codec.index")
      .and()
      .haveNameNotMatching(".*\\.(Registrar|SegmentRegistrar|SegmentPart|SegmentMatches)(\\$.*)?")
      .should()
      .dependOnClassesThat()
      .resideInAPackage(ENGINE + ".codec.index");

  /** The kernel knows no class of a feature, except these types, which define what nodes exchange or store. */
  @ArchTest
  static void only_listed_types_of_features_are_in_the_kernel(JavaClasses classes) {
    assertThat(classes
            .that(not(
                resideInAnyPackage(ENGINE + ".feature..", ENGINE + ".admin..", ENGINE + ".core..")))
            .stream()
            .filter(JavaClass::isTopLevelClass)
            .map(JavaClass::getName)
            .filter(name -> name.startsWith(ENGINE) && !name.endsWith("package-info"))
            .map(name -> name.substring(ENGINE.length()))
            .filter(Pattern.compile("Unit|Joined|Unique|Claim|\\.Watch|\\.(unit|unique|watch)\\.")
                .asPredicate()))
        .containsOnly(
            ".child.commit.UnitLock",
            ".child.ledger.JoinedCall",
            ".child.ledger.UnitFacts",
            ".child.ledger.UnitId",
            ".child.unit.OpenUnit",
            ".child.unit.UnitConflictException",
            ".child.unit.UnitRequest",
            ".child.unit.Verdict",
            ".operator.UnitDecision");
  }

  @ArchTest
  static final ArchRule the_wiring_is_no_service_locator = classes()
      .that()
      .haveNameMatching(".*\\.engine\\.node\\.\\w+Wiring")
      .should()
      .onlyHaveDependentClassesThat()
      .haveNameMatching(".*\\.(Node|\\w+Wiring)")
      .because("a class receives the components that it uses, not their owner");

  /** Three classes ask for decisions, and the outbox for an exemption. The others describe calls or connect parts. */
  @ArchTest
  static void only_listed_classes_use_the_admission(JavaClasses classes) {
    var admission = resideInAPackage(ENGINE + ".call.admission");
    assertThat(classes.that(admission).stream()
            .flatMap(type -> type.getDirectDependenciesToSelf().stream())
            .map(dependency -> dependency.getOriginClass())
            .filter(not(admission))
            .map(type -> type.getName().substring(ENGINE.length()).replaceFirst("\\$.*", "")))
        .containsOnly(
            ".call.OutgoingCalls",
            ".call.IncomingCalls",
            ".call.IncomingCall",
            ".call.CallOutbox",
            ".call.PendingCall",
            ".call.LocalCallContext",
            ".call.CallExchange",
            ".NodeMeters");
  }

  @ArchTest
  static final ArchRule the_limits_of_the_admission_are_hidden = classes()
      .that()
      .resideInAPackage(ENGINE + ".call.admission")
      .and()
      .arePublic()
      .should()
      .haveNameMatching(".*[.$](Admission|Outgoing|Ticket|Decision|CallKind|CallSize)");

  @ArchTest
  static final ArchRule packages_form_no_cycle =
      slices().matching(ENGINE + ".(**)").should().beFreeOfCycles();

  /** The count includes {@code package-info}. */
  @ArchTest
  static void no_package_has_more_than_35_files(JavaClasses classes) {
    assertThat(classes.stream()
            .filter(type -> type.isTopLevelClass() && !type.getSimpleName().contains("$"))
            .map(JavaClass::getPackageName)
            .filter(name -> name.startsWith(ENGINE))
            .collect(Collectors.groupingBy(name -> name, Collectors.counting())))
        .isNotEmpty()
        .allSatisfy((name, files) -> assertThat(files).as(name).isLessThanOrEqualTo(35));
  }

  private static ArchRule uses(String area, String others) {
    String[] allowed = Stream.concat(Stream.of(area), Stream.of(others.split(" ")))
        .filter(name -> !name.isEmpty())
        .map(name -> ENGINE + "." + name + "..")
        .toArray(String[]::new);
    return noClasses()
        .that()
        .resideInAPackage(ENGINE + "." + area + "..")
        .should()
        .dependOnClassesThat(resideInAPackage(ENGINE + "..").and(not(resideInAnyPackage(allowed))));
  }

  @ArchTest
  static final ArchRule no_wait_runs_other_tasks = WaitRule.NO_WAIT_RUNS_OTHER_TASKS;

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

  @ArchTest
  static final ArchRule no_message_text_decides = MessageTextRule.NO_MESSAGE_TEXT_DECIDES;
}
