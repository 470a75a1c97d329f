package io.supervised.cdi;

import static io.supervised.engine.testing.TestTimeouts.SOON;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.supervised.ClusterNode;
import io.supervised.Keep;
import io.supervised.NotExecutedException;
import io.supervised.Supervisor;
import io.supervised.engine.ClusterSupervisor;
import io.supervised.engine.jdbc.TestDatabase;
import io.supervised.engine.testing.TestPorts;
import jakarta.enterprise.context.Dependent;
import jakarta.enterprise.event.Event;
import jakarta.enterprise.inject.Produces;
import jakarta.inject.Inject;
import jakarta.inject.Named;
import java.io.File;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.DriverManager;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.FutureTask;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import javax.sql.DataSource;
import javax.tools.ToolProvider;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Deploys a second release, rolls back, and deploys it again. Rebalancing is delayed throughout, so a child reaches the other release
 * only because of what it receives.
 */
@Tag("nodes")
@Tag("proves:two-releases")
public class RollingDeploymentTest {

  /** {@code <<a|b>>} is a in the first release, and b in the second. */
  private static final String SOURCE = """
      import io.supervised.*; import io.supervised.event.Durable; import java.time.*; import java.util.*;
      import io.supervised.cdi.RollingDeploymentTest.*;
      import jakarta.enterprise.context.*; import jakarta.enterprise.event.*; import jakarta.inject.*;
      public class Crm implements Requests {
        public enum Tier { BASIC <<|, GOLD>> }
        public record Address(String city <<|, String zip>>) {}
        public record Note(String text <<, int urgency|>>) {}
        <<|@Removed("fax")>> public record Card(<<String fax|String mail>>) {}
        public record Rating(int stars <<|, int votes>>) {}
        public record Letter(Address to) {}
        public record Moved(Address to) {}
        <<|public record Bonus(int points) {}>>
        static Address oslo() { return new Address("Oslo" <<|, "0150">>); }

        @DeliveryPolicy(maxAttempts = 100_000, backoff = "50ms", maxBackoff = "200ms")
        @SupervisedEntity(passivateAfter = "2s") public static class Customer {
          @Inject ChildContext self; @Inject @Durable Event<Moved> moved;
          @Keep Address address; @Keep Tier tier = Tier.BASIC; @Keep int calls; <<|@Keep int points;>>
          public int visit() { return ++calls; }
          public int move(Address to) { address = to; return ++calls; }
          public int rate(Tier value) { tier = value; return ++calls; }
          public int note(Note note) { return ++calls; }
          @ReadOnly public String address() { return String.valueOf(address); }
          public void remind() { self.remind("letter", Duration.ZERO, new Letter(oslo())); }
          public void announce() { moved.fire(new Moved(oslo())); }
          @Receive public void on(Letter letter) { <<|Outside.check();>> Outside.RECEIVED.add(letter.toString()); }
          <<|public int agree() { return ++calls; }>>
          <<|@UnitOfWork public int recruit(Child<Customer> other) { other.call(Customer::visit); return other.call(Customer::agree); }>>
          <<|@ReadOnly public int points() { return points; }>>
          <<|public void reward(Child<Customer> other) { self.sendReliably(other, new Bonus(7)); }>>
          <<|@Receive public void on(Bonus bonus) { points += bonus.points(); }>>
        }
        @SupervisedEntity public static class Contract {
          @Keep String kind;
          @Creates public void sign() { kind = "signed"; }
          <<|@Creates public String lease() { return kind = "leased"; }>>
        }
        public record Quote(String article <<, int price|>>) {}
        @DeliveryPolicy(maxAttempts = 1, backoff = "50ms", maxBackoff = "200ms")
        @SupervisedEntity public static class Offer {
          @Inject ChildContext self; @Keep Address address; @Keep int calls;
          public int visit() { return ++calls; }
          public boolean blocks(List< <<Integer|Long>> > ids) { return ids.contains(<<7|7L>>); }
          public String route(<<String from, String to|String to, String from>>) { return from + to; }
          public Quote quote() { return new Quote("book" <<, 12|>>); }
          public Rating rating() { return new Rating(4 <<|, 31>>); }
          public void mail() { self.remind("card", Duration.ZERO, new Card("0815")); }
          @Receive public void on(Card card) { <<throw new NotExecutedException("an outage");|calls += 20;>> }
          <<|@UnitOfWork>> public void fail(Child<Offer> other) { other.call(Offer::visit); throw new IllegalArgumentException(); }
          public void save(Address value) { address = value; }
          @ReadOnly public Address address() { return address; }
          public void postpone() { self.remind("later", Duration.ZERO, <<new Note("late", 1)|new Letter(oslo())>>); }
          @Receive public void on(Note note) { <<throw new NotExecutedException("an outage");|calls += 10;>> }
          @Receive public void on(Letter letter) { <<calls += 10;|throw new NotExecutedException("an outage");>> }
          @Undeliverable void lost(Letter letter, Throwable cause) { calls += 100; }
          @ReadOnly public int calls() { return calls; }
        }
        @Supervised public static class Ledger {
          @Keep int entries;
          public int add(Address address) { return ++entries; }
        }
        @Supervised(everyNode = true) public static class Probe {
          public void locate(Address address) {}
          public void note(Note note) {}
          public Quote quote() { return new Quote("book" <<, 12|>>); }
          public Rating rating() { return new Rating(4 <<|, 31>>); }
          <<|public void calibrate() {}>>
        }
        @Supervised(autoStart = false) public static class Branch {
          @Inject ChildContext self;
          public String address() { return self.arguments().get(0).toString(); }
        }
        @ApplicationScoped public static class History {
          void on(@Observes @Durable Moved event) { <<|Outside.check();>> Outside.RECEIVED.add(event.toString()); }
        }

        public Object serve(Supervisor node, String request, String id) throws Exception {
          Entities<Customer> all = node.entities(Customer.class);
          Note note = new Note("late" <<, 1|>>);
          Entities<Offer> offers = node.entities(Offer.class);
          switch (request) {
            case "offer": return offers.get(id).visit();
            case "calls": return offers.get(id).calls();
            case "blocks": return offers.get(id).blocks(List.of(<<7|7L>>));
            case "route": return offers.get(id).route(<<"a", "b"|"b", "a">>);
            case "quote": return offers.get(id).quote().toString();
            case "probe-quote": return node.child(Probe.class, id).call(Probe::quote).toString();
            case "rating": return offers.get(id).rating().toString();
            case "probe-rating": return node.child(Probe.class, id).call(Probe::rating).toString();
            case "mail": offers.get(id).mail(); return id;
            case "fail": offers.get(id).fail(offers.child("credited")); return id;
            case "save": offers.get(id).save(oslo()); return id;
            case "copy": offers.get(id).save(offers.get("saved").address()); return id;
            case "saved": return String.valueOf(offers.get(id).address());
            case "postpone": offers.get(id).postpone(); return id;
            case "visit": return all.get(id).visit();
            case "move": return all.get(id).move(oslo());
            case "address": return all.get(id).address();
            case "note": return all.get(id).note(note);
            case "remind": all.get(id).remind(); return id;
            case "announce": all.get(id).announce(); return id;
            case "ids": return all.ids().filter(each -> !each.startsWith("load")).sorted().toList();
            case "ledger": return node.child(Ledger.class, id).call(ledger -> ledger.add(oslo()));
            case "locate": node.child(Probe.class, id).run(probe -> probe.locate(oslo())); return id;
            case "probe-note": node.child(Probe.class, id).run(probe -> probe.note(note)); return id;
            case "branch": return node.startChild(ChildSpec.of(Branch.class).named(id).argument(oslo()).build()).call(Branch::address);
            <<|case "calibrate": node.child(Probe.class, id).run(Probe::calibrate); return id;>>
            <<|case "agree": return all.get(id).agree();>>
            <<|case "recruit": return all.get("method").recruit(all.child(id));>>
            <<|case "rate": return all.get(id).rate(Tier.GOLD);>>
            <<|case "lease": return node.entities(Contract.class).get(id).lease();>>
            <<|case "reward": all.get("method").reward(all.child(id)); return id;>>
            <<|case "points": return all.get(id).points();>>
            <<|case "await": return all.child(id).await(Customer::points, points -> true, Duration.ofMinutes(1)).toCompletableFuture().get();>>
            default: throw new IllegalArgumentException(request);
          }
        }
      }""";

  private static final String OSLO = "Address[city=Oslo, zip=0150]";
  private static final int SEGMENTS = 8;
  private static final int LOADED = 12;

  private final int port = TestPorts.draw();
  private final List<Node> nodes = new ArrayList<>();

  /** Implemented by both releases. */
  public interface Requests {
    Object serve(Supervisor node, String request, String id) throws Exception;
  }

  /** What the handlers of both releases report to. The second release fails while it is down. */
  public static final class Outside {
    public static final Queue<String> RECEIVED = new ConcurrentLinkedQueue<>();
    static final AtomicBoolean DOWN = new AtomicBoolean();

    private Outside() {}

    public static void check() {
      if (DOWN.get()) {
        throw new IllegalStateException("down");
      }
    }
  }

  /** A strict store, in which a returning child must find its state again. */
  @Dependent
  public static class Database {
    @Produces
    @Named("rollout")
    DataSource source() {
      return TestDatabase.sourceOf(() -> DriverManager.getConnection(
          "jdbc:h2:mem:rolling-deployment;DB_CLOSE_DELAY=-1;LOCK_TIMEOUT=20000"));
    }
  }

  private record Node(Application application, Requests requests) {

    ClusterSupervisor supervisor() {
      return application.supervisor();
    }

    Object ask(String request, String id) throws Exception {
      return requests.serve(supervisor(), request, id);
    }

    String nodeOf(String child) {
      return supervisor().nodeFor(child).map(ClusterNode::name).orElse("");
    }

    int segmentOf(String child) {
      return supervisor().explain(child).segment();
    }
  }

  @AfterEach
  void stop_all() {
    List.copyOf(nodes).forEach(this::stop);
  }

  @Test
  void no_call_fails_and_no_value_is_lost(@TempDir Path folder) throws Exception {
    try (URLClassLoader first = compile(1, folder);
        URLClassLoader second = compile(2, folder)) {
      Node old = start("old", first);
      for (String id :
          List.of("method", "component", "constant", "watched", "rewarded", "locked")) {
        assertThat(old.ask("visit", id)).isEqualTo(1);
      }
      for (String id : List.of("blocks", "route", "fail", "credited", "saved", "copy", "rating")) {
        old.ask("offer", id);
      }
      old.ask("postpone", "note");
      old.ask("mail", "card");
      Node next = start("next", second);
      aChangedMeaningMovesTheChild(old, next);
      anOldNodePassesOnNewFields(old, next);
      callsOfTheNewReleaseRunOnce(next);
      callsOfTheOldReleaseMoveNoChildBack(old);
      aBoundChildRefusesOnlyWhatANewerReleaseNeeds(old, next);
      deliveriesFollowTheirRelease(next);
      int group = next.segmentOf("customer/method");

      Node peer = start("peer", second);
      AtomicBoolean done = new AtomicBoolean();
      FutureTask<Integer> load = new FutureTask<>(() -> callUntil(done, List.of(next, peer)));
      new Thread(load, "load").start();
      try {
        await()
            .atMost(SOON)
            .until(
                () -> load.isDone() || next.supervisor().exists("customer/load-" + (LOADED - 1)));
        stop(old);
        childrenReturn(next);
        await()
            .atMost(SOON)
            .until(() -> IntStream.range(0, LOADED)
                .allMatch(id -> peer.segmentOf("customer/load-" + id) < SEGMENTS));
      } finally {
        done.set(true);
      }
      assertThat(load.get()).isPositive();
      await()
          .atMost(SOON)
          .untilAsserted(() ->
              assertThat(next.supervisor().problems().toString()).contains("delivery-parked"));
      assertThat(next.ask("calls", "note"))
          .as("a message that would lose a field")
          .isEqualTo(0);
      await("a message whose field is declared as removed")
          .atMost(SOON)
          .until(() -> next.ask("calls", "card").equals(20));
      stop(peer);
      next.ask("postpone", "letter");

      Node back = start("back", first);
      aRollbackDropsNothing(back, next);
      stop(next);
      await()
          .atMost(SOON)
          .untilAsserted(() -> assertThat(back.supervisor().problems().affectedByKind())
              .containsKey("delivery-parked"));
      assertThat(back.ask("calls", "letter"))
          .as("a node delivers nothing incomplete")
          .isEqualTo(0);
      assertThat(back.ask("address", "component")).isEqualTo("Address[city=Oslo]");

      Node again = start("again", second);
      assertThat(again.ask("address", "component")).isEqualTo(OSLO);
      assertThat(again.ask("agree", "method")).isEqualTo(5);
      assertThat(again.segmentOf("customer/method")).isEqualTo(group);
      stop_all();
    }
  }

  /** Calls some entities from each node in turn, and returns the number of rounds. Each entity counts its calls. */
  private static int callUntil(AtomicBoolean done, List<Node> callers) throws Exception {
    int round = 0;
    while (!done.get()) {
      round++;
      for (int id = 0; id < LOADED; id++) {
        assertThat(callers.get(round % callers.size()).ask("move", "load-" + id))
            .isEqualTo(round);
      }
    }
    return round;
  }

  private static void aChangedMeaningMovesTheChild(Node old, Node next) throws Exception {
    assertThat(next.ask("blocks", "blocks")).isEqualTo(true);
    assertThatThrownBy(() -> old.ask("blocks", "blocks"))
        .isExactlyInstanceOf(NotExecutedException.class)
        .hasMessageContainingAll("SUPV02151", "Long", "Integer");
    assertThat(next.ask("route", "route")).isEqualTo("ab");
    assertThatThrownBy(() -> next.ask("fail", "fail")).isInstanceOf(IllegalArgumentException.class);
    assertThat(next.ask("calls", "credited")).isEqualTo(1);

    next.supervisor().move("offer/credited", "next");
    assertThat(old.ask("quote", "credited")).isEqualTo("Quote[article=book, price=12]");

    assertThatThrownBy(() -> old.ask("probe-quote", "probe@next"))
        .hasMessageContainingAll("SUPV02155", "price");

    assertThat(next.ask("rating", "rating")).isEqualTo("Rating[stars=4, votes=31]");
    assertThat(old.ask("rating", "rating")).isEqualTo("Rating[stars=4]");
    assertThatThrownBy(() -> next.ask("probe-rating", "probe@old"))
        .hasMessageContainingAll("SUPV02155", "votes");
  }

  private static void anOldNodePassesOnNewFields(Node old, Node next) throws Exception {
    assertThat(next.ask("calls", "copy")).isEqualTo(1);
    next.ask("save", "saved");
    old.ask("copy", "saved");
    old.ask("copy", "copy");
    assertThat(old.nodeOf("offer/copy")).as("compatible calls move nothing").isEqualTo("old");
    assertThat(next.ask("saved", "saved")).isEqualTo(OSLO);
    assertThat(next.ask("saved", "copy")).isEqualTo(OSLO);
  }

  private static void callsOfTheNewReleaseRunOnce(Node next) throws Exception {
    assertThat(next.ask("agree", "method")).isEqualTo(2);
    assertThat(next.ask("move", "component")).isEqualTo(2);
    assertThat(next.ask("address", "component")).isEqualTo(OSLO);
    assertThat(next.ask("rate", "constant")).isEqualTo(2);
    assertThat(next.ask("agree", "created")).isEqualTo(1);
    assertThat(next.ask("recruit", "locked"))
        .as("a unit that has locked the entity")
        .isEqualTo(3);
    assertThat(next.ask("lease", "1")).isEqualTo("leased");
    assertThat(next.ask("await", "watched")).isEqualTo(0);
    assertThat(next.ask("ledger", "ledger")).isEqualTo(1);
    assertThat(next.nodeOf("ledger")).isEqualTo("next");
    assertThat(next.ask("branch", "north")).isEqualTo(OSLO);
    assertThat(next.ask("branch", "north")).as("the same specification").isEqualTo(OSLO);
  }

  private static void callsOfTheOldReleaseMoveNoChildBack(Node old) throws Exception {
    assertThat(old.ask("note", "method")).isEqualTo(3);
    assertThat(old.ask("visit", "constant")).isEqualTo(3);
    assertThat(old.ask("ledger", "ledger")).isEqualTo(2);
    assertThat(Stream.of("customer/method", "customer/constant", "ledger").map(old::nodeOf))
        .containsOnly("next");
  }

  private static void aBoundChildRefusesOnlyWhatANewerReleaseNeeds(Node old, Node next)
      throws Exception {
    assertThatThrownBy(() -> next.ask("calibrate", "probe@old"))
        .isExactlyInstanceOf(NotExecutedException.class)
        .hasMessageContainingAll("SUPV01770", "calibrate")
        .hasMessageFindingMatch("release (\\p{XDigit}{8}).*release (?!\\1)\\p{XDigit}{8}");
    assertThatThrownBy(() -> next.ask("locate", "probe@old"))
        .isExactlyInstanceOf(NotExecutedException.class)
        .hasMessageContainingAll("SUPV02151", "zip");
    assertThat(old.ask("probe-note", "probe@next")).isEqualTo("probe@next");
  }

  private static void deliveriesFollowTheirRelease(Node next) throws Exception {
    next.ask("reward", "rewarded");
    await().atMost(SOON).until(() -> next.nodeOf("customer/rewarded").equals("next"));
    await().atMost(SOON).until(() -> next.ask("points", "rewarded").equals(7));

    Outside.DOWN.set(true);
    for (String request : List.of("remind", "announce")) {
      next.ask("agree", request);
      next.ask(request, request);
      next.supervisor().move("customer/" + request, "old");
    }
    Outside.DOWN.set(false);
    await().atMost(SOON).until(() -> Outside.RECEIVED.stream().distinct().count() == 2);
    assertThat(Outside.RECEIVED).containsOnly("Letter[to=" + OSLO + "]", "Moved[to=" + OSLO + "]");
  }

  private static void childrenReturn(Node next) throws Exception {
    await().atMost(SOON).untilAsserted(() -> {
      assertThat(List.of("customer/method", "customer/component", "contract/1", "ledger", "north"))
          .allMatch(child -> next.segmentOf(child) < SEGMENTS);
      assertThat(next.supervisor().explain("customer/remind").why()).doesNotContain("rollout");
    });
    assertThat(next.supervisor().explain("customer/remind").why()).contains("'old'");
    assertThat(next.ask("address", "component")).isEqualTo(OSLO);
    assertThat(next.ask("ledger", "ledger")).isEqualTo(3);
    assertThat(next.ask("ids", ""))
        .isEqualTo(List.of(
            "announce",
            "component",
            "constant",
            "created",
            "locked",
            "method",
            "remind",
            "rewarded",
            "watched"));
  }

  private static void aRollbackDropsNothing(Node back, Node next) throws Exception {
    for (String id : List.of("method", "component")) {
      next.supervisor().move("customer/" + id, "back");
    }
    assertThat(next.ask("move", "method")).isEqualTo(4);
    assertThat(next.ask("address", "method")).isEqualTo(OSLO);
    assertThat(back.ask("address", "component")).isEqualTo("Address[city=Oslo]");
    assertThat(next.ask("address", "component")).as("a retained value").isEqualTo(OSLO);
    assertThatThrownBy(() -> next.ask("locate", "probe@back"))
        .isExactlyInstanceOf(NotExecutedException.class)
        .hasMessageContainingAll("SUPV02151", "zip");
  }

  private Node start(String name, ClassLoader release) throws ReflectiveOperationException {
    List<Class<?>> beans = new ArrayList<>(List.of(Database.class));
    for (String bean :
        List.of("Customer", "Offer", "Contract", "Ledger", "Probe", "Branch", "History")) {
      beans.add(release.loadClass("Crm$" + bean));
    }
    Requests requests =
        release.loadClass("Crm").asSubclass(Requests.class).getConstructor().newInstance();
    Map<String, String> settings = Map.of(
        "supervised.node.name",
        name,
        "supervised.segments",
        Integer.toString(SEGMENTS),
        "supervised.registry",
        "distributed",
        "supervised.rebalance.delay",
        "1h",
        "supervised.store.data-source",
        "rollout",
        "supervised.store.on-failure",
        "refuse",
        "supervised.store.timeout",
        "20s");
    Node node = new Node(
        Application.start(port, settings, List.of(), release, beans.toArray(Class<?>[]::new)),
        requests);
    nodes.add(node);
    await()
        .atMost(SOON)
        .until(() ->
            nodes.stream().allMatch(each -> each.supervisor().nodes().size() == nodes.size()));
    return node;
  }

  private void stop(Node node) {
    nodes.remove(node);
    node.application().close();
  }

  private URLClassLoader compile(int release, Path parent) throws Exception {
    Path folder = Files.createDirectory(parent.resolve("release-" + release));
    Path source = Files.writeString(
        folder.resolve("Crm.java"), SOURCE.replaceAll("<<(.*?)\\|(.*?)>>", "$" + release));
    List<String> classPath = new ArrayList<>();
    for (Class<?> type : List.of(Keep.class, Event.class, Inject.class, Requests.class)) {
      classPath.add(
          Path.of(type.getProtectionDomain().getCodeSource().getLocation().toURI())
              .toString());
    }
    assertThat(ToolProvider.getSystemJavaCompiler()
            .run(
                null,
                null,
                null,
                "-proc:none",
                "-nowarn",
                "-g",
                "-cp",
                String.join(File.pathSeparator, classPath),
                source.toString()))
        .isZero();
    return new URLClassLoader(new URL[] {folder.toUri().toURL()}, getClass().getClassLoader());
  }
}
