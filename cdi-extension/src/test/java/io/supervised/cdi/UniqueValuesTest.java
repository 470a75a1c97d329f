package io.supervised.cdi;

import static io.supervised.engine.testing.BackupCluster.command;
import static io.supervised.engine.testing.TestTimeouts.SOON;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;
import static org.awaitility.Awaitility.await;

import com.arjuna.ats.jta.cdi.TransactionExtension;
import io.supervised.ChildContext;
import io.supervised.ChildInfo;
import io.supervised.Creates;
import io.supervised.Deadline;
import io.supervised.DeliveryPolicy;
import io.supervised.DuplicateValueException;
import io.supervised.Entities;
import io.supervised.IdempotencyKey;
import io.supervised.Indexed;
import io.supervised.Keep;
import io.supervised.ReadOnly;
import io.supervised.Receive;
import io.supervised.Run;
import io.supervised.SupervisedEntity;
import io.supervised.Supervisor;
import io.supervised.Undeliverable;
import io.supervised.UnitOfWork;
import io.supervised.engine.ClusterSupervisor;
import io.supervised.engine.FaultInjection;
import io.supervised.engine.feature.query.IndexedFields;
import io.supervised.engine.jdbc.TestDatabase;
import io.supervised.engine.testing.BackupCluster;
import io.supervised.engine.testing.TestPorts;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.context.Dependent;
import jakarta.enterprise.inject.Produces;
import jakarta.inject.Inject;
import jakarta.inject.Named;
import jakarta.transaction.Synchronization;
import jakarta.transaction.Transactional;
import java.math.BigDecimal;
import java.nio.file.Path;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import javax.sql.DataSource;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Unique fields as an application sees them. Each test has several parts, because it starts nodes. */
@Tag("proves:unique-values")
@Tag("nodes")
class UniqueValuesTest {

  private static final Semaphore STALLED = new Semaphore(0);
  private static volatile CompletableFuture<Void> resumed = new CompletableFuture<>();
  private static volatile TestDatabase database;

  private final int port = TestPorts.draw();
  private final List<Application> nodes = new ArrayList<>();
  private final ExecutorService threads = Executors.newCachedThreadPool();

  @Dependent
  static class Database {
    @Produces
    @Named("unique")
    DataSource source() {
      return database.source();
    }
  }

  record Price(BigDecimal amount) {}

  enum Role {
    OWNER,
    TREASURER
  }

  /** Stops a transaction after the check of its values, and later rolls it back. */
  private static final class Stall implements Synchronization {
    @Override
    public void beforeCompletion() {
      STALLED.release();
      resumed.join();
      throw new IllegalStateException("vetoed");
    }

    @Override
    public void afterCompletion(int status) {
      // the test looks at the entity
    }
  }

  interface Mailed {
    void mail(String address);

    int visit();
  }

  @SupervisedEntity(name = "user")
  @DeliveryPolicy(maxAttempts = 2, backoff = "10ms")
  static class User implements Mailed {
    private static final AtomicBoolean FIRST_RETURN = new AtomicBoolean(true);

    @Inject
    Supervisor supervisor;

    @Inject
    Entities<User> users;

    @Inject
    ChildContext self;

    @Keep
    @Indexed(unique = true)
    String email;

    @Keep
    @Indexed(unique = true)
    Price bid;

    @Keep
    @Indexed(unique = true)
    Role role;

    @Keep
    int visits;

    @Override
    public void mail(String address) {
      email = address;
    }

    @Override
    public int visit() {
      return ++visits;
    }

    @ReadOnly
    String email() {
      return email;
    }

    int mailOnce(@IdempotencyKey String key, String address) {
      email = address;
      return visit();
    }

    @Deadline("1s")
    void mailBriefly(String address) {
      email = address;
    }

    CompletionStage<Void> mailLater(String address) {
      return CompletableFuture.runAsync(() -> email = address, task -> new Thread(task).start());
    }

    void mailByTask(String address) {
      var _ = self.schedule(Duration.ZERO, () -> {
        email = address;
        STALLED.release();
      });
    }

    @Transactional
    void mailInTransaction(String address, boolean stall) throws Exception {
      email = address;
      if (stall) {
        com.arjuna.ats.jta.TransactionManager.transactionManager()
            .getTransaction()
            .registerSynchronization(new Stall());
      }
    }

    void bid(String amount) {
      bid = new Price(new BigDecimal(amount));
    }

    void appoint(Role given) {
      role = given;
    }

    String exchange(String address) {
      String before = email;
      email = address;
      return before;
    }

    void mailOther(String id, String address) {
      users.get(id).mail(address);
    }

    void leave() {
      supervisor.terminateChild(self.name());
    }

    void leaveWithFarewell() {
      self.sendReliably(users.child("ann"), "farewell");
      leave();
    }

    @Receive
    void reject(String farewell) {
      throw new IllegalStateException("rejects " + farewell);
    }

    /** Cancels the deletion. Only the first attempt keeps the address. */
    @Undeliverable
    void stay(String farewell, Throwable cause) {
      visits++;
      if (FIRST_RETURN.getAndSet(false)) {
        STALLED.release();
        resumed.join();
      } else {
        email = null;
      }
    }

    @UnitOfWork
    void swapWith(String other) {
      email = users.get(other).exchange(email);
    }
  }

  /** The release before the field became unique. */
  @SupervisedEntity(name = "user")
  static class EarlierUser implements Mailed {
    @Keep
    String email;

    @Keep
    int visits;

    @Override
    public void mail(String address) {
      email = address;
    }

    @Override
    public int visit() {
      return ++visits;
    }
  }

  @SupervisedEntity(passivateAfter = "1s", expireAfter = "1100ms")
  static class Seat {
    @Keep
    @Indexed(unique = true)
    int number;

    @Creates
    void reserve(int wanted) {
      number = wanted;
    }
  }

  @SupervisedEntity
  static class Guest {
    @Keep
    @Indexed(unique = true)
    String email;

    @Keep
    int visits;

    void mail(String address) {
      email = address;
    }

    int visit() {
      return ++visits;
    }

    String email() {
      return email;
    }
  }

  @ApplicationScoped
  static class Office {
    @Inject
    Office self;

    public void run(Runnable work) {
      NamedCode.pass(work, self::repeat);
    }

    @UnitOfWork
    public void repeat(Runnable work) {
      work.run();
    }
  }

  @SupervisedEntity
  static class Misdeclared {
    @Keep
    @Indexed(unique = true)
    Set<String> aliases = new HashSet<>();

    @Keep
    @Indexed(unique = true)
    String name;

    @Run
    void work() {
      name = "unchecked";
    }
  }

  @AfterEach
  void stop() throws SQLException {
    resumed.complete(null);
    threads.shutdown();
    nodes.forEach(Application::close);
    if (database != null) {
      database.close();
      database = null;
    }
  }

  private Application join(String name, Class<?> user, String... settings) {
    Map<String, String> all = new HashMap<>(Map.of(
        "supervised.node.name", name, "supervised.segments", "8", "supervised.supervisors", "eu"));
    Stream.of(settings).map(each -> each.split("=")).forEach(each -> all.put(each[0], each[1]));
    Application node = Application.start(
        port,
        all,
        List.of(new TransactionExtension()),
        user,
        Seat.class,
        Office.class,
        Database.class);
    nodes.add(node);
    await().atMost(SOON).until(node.supervisor()::hasQuorum);
    return node;
  }

  private Application start(String name, Class<?> user, String... settings) {
    Application node = join(name, user, settings);
    await()
        .atMost(SOON)
        .until(() -> nodes.stream()
            .map(Application::supervisor)
            .allMatch(each -> each.nodes().size() == nodes.size() && each.isBalanced()));
    return node;
  }

  private ClusterSupervisor startWithDatabase(String name, Class<?> user) {
    return start(
            name,
            user,
            "supervised.store.data-source=unique",
            "supervised.store.on-failure=refuse",
            "supervised.admin.port=" + TestPorts.draw(),
            "supervised.admin.token=" + BackupCluster.TOKEN)
        .supervisor();
  }

  private void stopOldest() {
    nodes.remove(0).close();
  }

  private static void assertDuplicate(String field, ThrowingCallable call) {
    assertThatThrownBy(call)
        .hasMessageStartingWith("SUPV08270")
        .hasMessageNotContainingAny("@", "user/")
        .isInstanceOfSatisfying(
            DuplicateValueException.class, thrown -> assertThat(thrown.field()).isEqualTo(field));
  }

  @Test
  void no_call_gives_a_second_entity_a_value() throws Exception {
    Application first = start("a", User.class);
    start("b", User.class);
    Entities<User> users = first.supervisor().entities(User.class);

    everyKindOfCallIsChecked(users);
    valuesAreEqualAsInQueries(first.supervisor(), users);
    unitsAreCheckedAtTheirEnd(users, first.get(Office.class));
    deletionFreesUntilItIsCancelled(users, first.get(Office.class));
    creationAndExpiry(first.supervisor().entities(Seat.class));
    oneOfManyRivalsWins(users, first.get(Office.class));
    assertThat(first.supervisor().children())
        .extracting(ChildInfo::bean)
        .isSubsetOf("user", "seat");
  }

  private static void everyKindOfCallIsChecked(Entities<User> users) throws Exception {
    users.get("ann").mail("ann@");
    users.get("ann").mail("ann@");
    for (int id = 0; id < 4; id++) { // some run on the other node
      User rival = users.get("rival" + id);
      assertDuplicate("email", () -> rival.mail("ann@"));
    }
    User bob = users.get("bob");
    assertDuplicate("email", () -> bob.mailOnce("key", "ann@"));
    assertDuplicate("email", () -> bob.mailInTransaction("ann@", false));
    assertThatThrownBy(bob.mailLater("ann@").toCompletableFuture()::join)
        .hasCauseInstanceOf(DuplicateValueException.class);
    bob.mailByTask("ann@");
    await().atMost(SOON).until(STALLED::tryAcquire);
    assertThat(bob.email()).isNull();

    users.get("ann").mailLater("new@").toCompletableFuture().join();
    assertThat(bob.mailOnce("key", "ann@")).isOne();
    assertDuplicate("email", () -> bob.mail("new@"));
    users.delete("ann");
    bob.mailInTransaction("new@", false);
    bob.mail(null);
    users.get("ann").mail("new@");
  }

  private static void valuesAreEqualAsInQueries(ClusterSupervisor node, Entities<User> users) {
    users.get("ann").bid("1.0");
    users.get("ann").appoint(Role.OWNER);
    assertDuplicate("bid", () -> users.get("bob").bid("1.00"));
    assertDuplicate("role", () -> users.get("bob").appoint(Role.OWNER));
    users.get("bob").appoint(Role.TREASURER);
    users.get("odd\tid/").mail("x".repeat(600) + "\n1");
    users.get("bob").mail("x".repeat(600) + "\n2");
    assertDuplicate("email", () -> users.get("bob").mail("x".repeat(600) + "\n1"));
    Entities<User> european = node.named("eu").entities(User.class);
    european.get("bob").bid("1");
    assertDuplicate("bid", () -> european.get("ann").bid("1"));
  }

  private static void unitsAreCheckedAtTheirEnd(Entities<User> users, Office office) {
    users.get("x").mail("x@");
    users.get("odd\tid/").mail("y@");
    users.get("x").swapWith("odd\tid/");
    assertThat(users.query().equalTo("email", "y@").ids()).containsExactly("x");
    assertDuplicate(
        "email",
        () -> office.run(() -> {
          users.get("x").visit();
          users.get("x").mailOther("z", "x@");
        }));
    assertDuplicate(
        "email",
        () -> office.run(() -> Stream.of("x", "z").forEach(id -> users.get(id).mail("both@"))));
    assertDuplicate(
        "email",
        () -> office.run(() -> {
          users.get("x").mail(null);
          users.get("z").mail("y@");
          users.get("z").mailOther("x", "y@");
        }));
    assertThat(users.ifExists("z")).isEmpty();
    assertThat(users.get("x").visit()).isOne();
    office.run(() -> {
      users.get("z").mail("x@");
      users.get("z").mail("y@");
      users.get("x").mail(null);
    });
    assertThat(users.query().equalTo("email", "y@").ids()).containsExactly("z");
  }

  private static void deletionFreesUntilItIsCancelled(Entities<User> users, Office office) {
    users.get("leaver").mail("left@");
    office.run(() -> {
      users.get("heir").mail("left@");
      users.get("leaver").leave();
    });

    resumed = new CompletableFuture<>();
    users.get("heir").leaveWithFarewell();
    await().atMost(SOON).until(STALLED::tryAcquire);
    users.get("next").mail("left@");
    resumed.complete(null);
    await()
        .atMost(SOON)
        .until(() -> users.query().equalTo("email", null).ids().anyMatch("heir"::equals));
    assertThat(users.query().equalTo("email", "left@").ids()).containsExactly("next");
  }

  private static void creationAndExpiry(Entities<Seat> seats) {
    seats.get("first").reserve(0);
    Throwable thrown = catchThrowable(() -> seats.get("second").reserve(0));
    if (seats.ifExists("first").isPresent()) { // a slow machine may have let it expire
      assertThat(thrown).isInstanceOf(DuplicateValueException.class);
    }
    await().atMost(SOON).until(() -> seats.count() == 0);
    seats.get("second").reserve(0);
  }

  private void oneOfManyRivalsWins(Entities<User> users, Office office) {
    for (int round = 0; round < 10; round++) {
      String address = round + "@";
      List<CompletableFuture<Throwable>> rivals = IntStream.range(0, 6)
          .mapToObj(id -> {
            Runnable call = () -> users.get("rival" + id).mail(address);
            Runnable attempt = id % 2 == 0 ? call : () -> office.run(call);
            return CompletableFuture.supplyAsync(() -> catchThrowable(attempt::run), threads);
          })
          .toList();
      assertThat(rivals.stream().map(CompletableFuture::join).filter(Objects::nonNull))
          .hasSize(5)
          .hasOnlyElementsOfType(DuplicateValueException.class);
      assertThat(users.query().equalTo("email", address).count()).isOne();
    }
  }

  @Test
  void a_claim_outlasts_the_node_that_granted_it_but_not_its_owner() throws Exception {
    resumed = new CompletableFuture<>();
    ClusterSupervisor owner = start("a", User.class).supervisor();
    ClusterSupervisor other = start("b", User.class).supervisor();
    Entities<User> users = owner.entities(User.class);
    List<String> ids = IntStream.iterate(0, id -> id + 1)
        .mapToObj(Integer::toString)
        .filter(id -> owner.isMine("user/" + id))
        .limit(6)
        .toList();
    ids.forEach(id -> users.child(id).cast(user -> user.mailInTransaction(id + "@", true)));
    await().atMost(SOON).until(() -> STALLED.tryAcquire(ids.size()));

    FaultInjection.crash(other);
    nodes.remove(1).close();
    await().atMost(SOON).until(() -> owner.nodes().size() == 1 && owner.hasQuorum());

    assertThat(ids.stream()
            .map(id -> users
                .child("rival" + id)
                .within(SOON)
                .runAsync(user -> user.mailBriefly(id + "@"))
                .toCompletableFuture())
            .toList())
        .allSatisfy(rival -> assertThatThrownBy(rival::join).hasMessageContaining("SUPV08271"));

    Application survivor = join("c", User.class);
    Future<?> killed = threads.submit(() -> FaultInjection.crash(owner));
    await().atMost(SOON).until(() -> survivor.supervisor().nodes().size() == 1);
    resumed.complete(null);
    killed.get();

    Entities<User> remaining = survivor.supervisor().entities(User.class);
    ids.forEach(id -> remaining.get("rival" + id).mail(id + "@"));
    assertThat(remaining.query().notEqualTo("email", null).ids())
        .hasSameSizeAs(ids)
        .allMatch(id -> id.startsWith("rival"));
  }

  @Test
  void a_field_becomes_unique_while_the_cluster_serves_and_stays_so_after_a_restore(
      @TempDir Path folder) throws Exception {
    database = new TestDatabase();
    Entities<EarlierUser> earlier =
        startWithDatabase("old", EarlierUser.class).entities(EarlierUser.class);
    Stream.of("twin1", "twin2").forEach(id -> earlier.get(id).mail("twin@"));
    earlier.get("single").mail("single@");
    ClusterSupervisor next = startWithDatabase("next", User.class);
    Entities<User> users = next.entities(User.class);
    String local = IntStream.iterate(0, id -> id + 1)
        .mapToObj(Integer::toString)
        .filter(id -> next.isMine("user/" + id))
        .findFirst()
        .orElseThrow();

    assertDuplicate("email", () -> users.get(local).mail("single@"));
    users.get(local).mail("fresh@");
    stopOldest();
    await()
        .atMost(SOON)
        .untilAsserted(() ->
            assertThat(next.problems().affectedByKind()).containsEntry("duplicate-values", 1L));
    assertThat(command(next, 0, "status"))
        .contains("SUPV08275", "user/twin1", "user/twin2")
        .doesNotContain("twin@");
    assertThat(users.get("twin1").visit()).isOne();
    users.get("twin1").mail("twin@");
    users.get("twin2").mail("own@");
    assertDuplicate("email", () -> users.get("twin2").mail("twin@"));

    command(next, 0, "backup", folder.resolve("all"));
    stopOldest();
    database.close();
    database = new TestDatabase();
    ClusterSupervisor restored = startWithDatabase("restored", User.class);
    command(restored, 0, "restore", folder.resolve("all"));
    assertDuplicate("email", () -> restored.entities(User.class).get("late").mail("fresh@"));
  }

  @Test
  void a_cluster_that_cannot_check_refuses_only_new_values() {
    // The other beans have units of work, for which this setting fails the deployment.
    Application node = Application.start(
        port, Map.of("supervised.partition", "available"), List.of(), Guest.class);
    nodes.add(node);
    Guest guest = node.supervisor().entities(Guest.class).get("ann");
    assertThatThrownBy(() -> guest.mail("ann@")).hasMessageStartingWith("SUPV08274");
    assertThat(guest.visit()).isOne();
    assertThat(guest.email()).isNull();
  }

  @Test
  void a_field_that_cannot_be_checked_is_a_definition_error() {
    assertThat(IndexedFields.definitionErrors(User.class, List.of())).isEmpty();
    assertThat(IndexedFields.definitionErrors(Misdeclared.class, List.of()))
        .satisfiesExactlyInAnyOrder(
            error -> assertThat(error).contains("aliases"),
            error -> assertThat(error).contains("@Run"));
  }
}
