package io.supervised.faults.combination.run;

import static io.supervised.faults.combination.run.Timing.patiently;
import static org.assertj.core.api.Assertions.assertThat;

import io.supervised.CallerIdentity;
import io.supervised.Entities;
import io.supervised.Supervised;
import io.supervised.SupervisedEntity;
import io.supervised.engine.ArchiveProbe;
import io.supervised.engine.feature.unique.Claim;
import io.supervised.engine.registry.ChildRegistry;
import io.supervised.engine.registry.Consistency;
import io.supervised.engine.registry.DesiredState;
import io.supervised.engine.registry.RegistryKey;
import io.supervised.engine.testing.TestPorts;
import io.supervised.faults.combination.bank.Bank;
import io.supervised.spi.RequiredBeans;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Checks that nothing remains of a bank whose entities are deleted, and whose nodes have stopped. */
final class Leftovers {
  private static final Pattern ENTITY = Pattern.compile("[a-z]+/[a-z]+\\d+");
  private static final Pattern PAGE = Pattern.compile("page:[-0-9a-f]{36}:[a-z]\\d+");

  private static final Set<String> USUAL_WARNINGS = Set.of(
      "SUPV00168", // a failure has recurred, whose first warning is checked
      "SUPV04310", // the accounts are deleted with their standing reminders
      "SUPV08936"); // the handler of the transfers fails attempts on purpose

  /** What any disturbance that lets calls fail can cause. */
  private static final Set<String> OUTAGE_WARNINGS = Set.of(
      "SUPV00158", // a timer has run on a state that is not confirmed
      "SUPV00350", // entries are read later
      "SUPV01782", // calls that would have been late were refused
      "SUPV03516", // a delivery is retried
      "SUPV03523", // deliveries are delayed
      "SUPV07130", // passivated children are woken later
      "SUPV08306", // the outbox is handed over later
      "SUPV08931", // a worker cannot reach a job
      "SUPV08932"); // or a queue

  private final Set<Thread> earlierThreads = Thread.getAllStackTraces().keySet();

  void assertNone(Plan plan, Cluster cluster) {
    Server server = cluster.servers().get(0);
    terminateWorkers(cluster);
    server
        .bank()
        .bean(CallerIdentity.class)
        .runAs(
            "auditor",
            Set.of(Bank.MANAGER),
            () -> deployedBeans(cluster)
                .filter(bean -> bean.isAnnotationPresent(SupervisedEntity.class))
                .forEach(type -> deleteAll(server.bank().entities(type))));
    plan.features()
        .forEach(feature -> feature.children().forEach(server.supervisor()::terminateChild));
    patiently("an empty cluster").pollInterval(Duration.ofMillis(250)).untilAsserted(() -> {
      assertThat(server.supervisor().children()).as("children").isEmpty();
      assertThat(server.supervisor().countPassivatedChildren())
          .as("passivated children")
          .isZero();
      cluster
          .servers()
          .forEach(each ->
              assertNoEntries(plan, cluster, new ArchiveProbe(each.supervisor()).registry()));
      if (plan.store().isStrict()) {
        assertThat(cluster.database().select("SELECT entity_id FROM supervised_index"))
            .as("index rows")
            .noneMatch(id -> id.matches("[act]\\d+"));
      }
      assertThat(server.command("units", "--json")).contains("\"open\":0");
    });
    cluster.servers().forEach(cluster::stop);
    cluster.awaitDeaths();
    patiently("the release of all resources").untilAsserted(() -> {
      assertThat(Thread.getAllStackTraces().keySet().stream()
              .filter(thread -> !earlierThreads.contains(thread))
              .filter(thread ->
                  thread.getName().matches("(supervised|jgroups|non-blocking|blocking)-.*"))
              .map(thread -> thread.getName() + " at " + List.of(thread.getStackTrace())))
          .as("threads")
          .isEmpty();
      assertThat(cluster.database().borrowedConnections()).as("connections").isZero();
      assertThat(
              IntStream.of(Cluster.PORT, Cluster.PORT + 100, Cluster.PORT + 200, Cluster.ADMIN_PORT)
                  .flatMap(first -> IntStream.range(first, first + TestPorts.NODES)))
          .as("ports")
          .allMatch(TestPorts::isFree);
    });
  }

  /** The worker of a library on each node would create its entities again. */
  private static void terminateWorkers(Cluster cluster) {
    deployedBeans(cluster)
        .map(bean -> bean.getAnnotation(Supervised.class))
        .filter(Objects::nonNull)
        .filter(Supervised::everyNode)
        .forEach(bean -> cluster
            .servers()
            .forEach(each -> each.supervisor().terminateChild(bean.name() + "@" + each.name())));
  }

  private static Stream<Class<?>> deployedBeans(Cluster cluster) {
    Stream<Class<?>> ofLibraries = cluster.beans().stream()
        .map(bean -> bean.getAnnotation(RequiredBeans.class))
        .filter(Objects::nonNull)
        .flatMap(required -> Stream.of(required.value()));
    return Stream.concat(cluster.beans().stream(), ofLibraries);
  }

  private static void deleteAll(Entities<?> entities) {
    entities
        .ids()
        .toList()
        .forEach(id -> assertThat(entities.delete(id))
            .as("the deletion of " + entities.child(id).name())
            .isTrue());
    assertThat(entities.ids()).as("deleted entities").isEmpty();
    assertThat(entities.count()).as("the count of deleted entities").isZero();
  }

  private static void assertNoEntries(Plan plan, Cluster cluster, ChildRegistry registry) {
    List<String> keys = new ArrayList<>(registry.listings().states().keySet());
    assertThat(keys.stream()
            .filter(key -> key.contains(Claim.RECORD))
            .flatMap(key -> registry.read(key, Consistency.ACKNOWLEDGED).stream())
            .flatMap(entry -> Claim.in(entry.stateOf(DesiredState.NO_OPERATION)).stream()))
        .as("claims")
        .isEmpty();
    assertThat(pagesAmong(keys)).as("pages").isEmpty();
    if (plan.store().isDatabase()) {
      assertThat(pagesAmong(cluster.database().select("SELECT content FROM supervised_entry")))
          .as("rows of pages")
          .isEmpty();
    }
    if (plan.purges()) {
      // The tombstone of a child that has moved lasts indefinitely.
      Set<String> moved = new HashSet<>();
      registry.listings().forEach((key, entry) -> {
        keys.add(key);
        if (entry.moves() > 0 || RegistryKey.segment(key).isPresent()) {
          moved.add(RegistryKey.name(key));
        }
      });
      assertThat(ofEntities(keys, moved)).as("entries that are not purged").isEmpty();
      if (plan.store().isDatabase()) {
        assertThat(ofEntities(
                cluster.database().select("SELECT content FROM supervised_entry"), moved))
            .as("rows that are not purged")
            .isEmpty();
      }
    }
  }

  /** The names of the pages among keys or rows. Such a name holds a hash of the name of its child. */
  private static List<String> pagesAmong(List<String> texts) {
    return texts.stream()
        .flatMap(text -> PAGE.matcher(text).results().limit(1).map(MatchResult::group))
        .toList();
  }

  /** The beginnings of the keys or rows that belong to an entity, except for some names. */
  private static List<String> ofEntities(List<String> texts, Set<String> except) {
    return texts.stream()
        .flatMap(text -> ENTITY
            .matcher(text)
            .results()
            .limit(1)
            .filter(name -> !except.contains(name.group()))
            .map(name -> text.substring(0, name.end()).replaceAll("\\P{Print}", ".")))
        .toList();
  }

  static void assertNoWarnings(Plan plan, History history) {
    Map<String, String> warnings = history.warnings();
    warnings.keySet().removeAll(USUAL_WARNINGS);
    if (!plan.disturbances().stream().allMatch(Disturbance::isGraceful)) {
      warnings.keySet().removeAll(OUTAGE_WARNINGS);
    }
    plan.ingredients().forEach(each -> warnings.keySet().removeAll(each.warnings()));
    assertThat(warnings.values()).as("unexpected warnings").isEmpty();
  }
}
