package io.supervised.cdi;

import static io.supervised.engine.testing.TestTimeouts.SOON;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.supervised.Atomic;
import io.supervised.ByReference;
import io.supervised.ChildContext;
import io.supervised.Durability;
import io.supervised.Entities;
import io.supervised.Keep;
import io.supervised.Receive;
import io.supervised.Stateful;
import io.supervised.Supervised;
import io.supervised.SupervisedEntity;
import io.supervised.Supervisor;
import io.supervised.engine.base.stub.StubClass;
import io.supervised.engine.testing.TestPorts;
import io.supervised.event.ClusterWide;
import jakarta.annotation.PostConstruct;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.event.Event;
import jakarta.enterprise.event.Observes;
import jakarta.inject.Inject;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Stubs of one child are equal, and the instance of a child travels as its stub. */
@Tag("nodes")
@Tag("gate")
class ReferencesTest {
  private static Application application;
  private static Supervisor supervisor;
  private static Entities<Member> members;
  private static Entities<Club> clubs;

  interface Earning {
    int earn();
  }

  record Joined(Member member) {}

  record Line(Member owner) {}

  static class Rejected extends Exception {
    private static final long serialVersionUID = 1L;

    @SuppressWarnings("serial") // it travels as a reference
    final Member member;

    Rejected(Member member) {
      this.member = member;
    }
  }

  @SupervisedEntity
  static class Member implements Earning {
    @Inject
    ChildContext self;

    @Inject
    Entities<Club> clubs;

    @Inject
    @ClusterWide
    Event<Joined> joined;

    @Keep
    int points;

    @Keep
    List<Line> lines = new ArrayList<>();

    @PostConstruct
    void created() {
      if (self.id().equals("founder")) {
        clubs.get("founded").add(this);
      } else if (self.id().equals("impostor")) {
        clubs.get("deceived").echo(new Member());
      }
    }

    @Override
    public int earn() {
      return ++points;
    }

    Member fluent() {
      return this;
    }

    @ByReference
    Member shared() {
      return this;
    }

    CompletionStage<Joined> later() {
      return CompletableFuture.completedStage(new Joined(this));
    }

    Member leave() {
      supervisor.entities(Member.class).delete(self.id());
      return this;
    }

    void reject() throws Rejected {
      throw new Rejected(this);
    }

    Object nested(Club club) {
      return club.echo(Map.of("key", List.of(Optional.of(new Joined(this)))));
    }

    void joinEveryWay() {
      clubs.get("call").add(this);
      clubs.get("shared").addShared(this);
      clubs.child("one-way").send(new Joined(this));
      self.sendReliably(clubs.child("message"), new Joined(this));
      self.remind("reminder", Duration.ZERO, new Joined(this));
      joined.fire(new Joined(this));
    }

    @Receive
    void on(Joined reminder) {
      if (StubClass.isStub(reminder.member())) {
        clubs.get("reminder").add(reminder.member());
      }
    }

    void keep(Member stub) {
      lines.add(new Line(this));
      lines.add(new Line(stub));
    }

    @SuppressWarnings("ReferenceEquality")
    List<Boolean> ownsLines() {
      return lines.stream().map(line -> line.owner() == this).toList();
    }

    List<Line> lines() {
      return lines;
    }

    void fail() {
      points++;
      throw new IllegalStateException("rolled back");
    }
  }

  @SupervisedEntity
  static class Club {
    @Keep
    Set<Member> members = new HashSet<>();

    boolean add(Member member) {
      return members.add(member);
    }

    @ByReference
    void addShared(Member member) {
      if (StubClass.isStub(member)) {
        members.add(member);
      }
    }

    boolean remove(Member member) {
      return members.remove(member);
    }

    Set<Member> members() {
      return members;
    }

    Object echo(Object value) {
      return value;
    }

    @Receive
    void on(Joined message) {
      members.add(message.member());
    }
  }

  @Atomic
  @Supervised(durability = Durability.EACH_CALL)
  static class OwnSnapshot implements Stateful<OwnSnapshot> {
    private int count;

    int add() {
      return ++count;
    }

    @Override
    public OwnSnapshot snapshot() {
      return this;
    }

    @Override
    public void restore(OwnSnapshot saved) {
      count = saved.count;
    }
  }

  @ApplicationScoped
  static class Registry {
    void on(@Observes @ClusterWide Joined event) {
      clubs.get("event").add(event.member());
    }
  }

  @BeforeAll
  static void start() {
    application = Application.start(
        TestPorts.draw(), Map.of(), Member.class, Club.class, OwnSnapshot.class, Registry.class);
    supervisor = application.supervisor();
    members = supervisor.entities(Member.class);
    clubs = supervisor.entities(Club.class);
  }

  @AfterAll
  static void stop() {
    application.close();
  }

  @Test
  void stubs_of_one_child_are_equal_whatever_their_type_and_deadline() {
    Member ada = members.get("ada");

    assertThat(List.of(
            members.get("ada"),
            members.child("ada").within(Duration.ofHours(1)).proxy(),
            supervisor.entities(Earning.class).get("ada")))
        .allSatisfy(other -> {
          assertThat(other)
              .isEqualTo(ada)
              .hasSameHashCodeAs(members.child("ada").name());
          assertThat(ada).isEqualTo(other);
        });
    assertThat(ada).isNotEqualTo(members.get("bob")).isNotEqualTo(clubs.get("ada"));
    assertThat(application.get(OwnSnapshot.class))
        .isEqualTo(supervisor.child(OwnSnapshot.class, "ownSnapshot").proxy());
  }

  @Test
  void a_restored_set_finds_a_stub() {
    Club club = clubs.get("restored");
    club.add(members.get("ada"));

    supervisor.restartChild(clubs.child("restored").name());

    assertThat(club.add(members.get("ada"))).isFalse();
    assertThat(club.remove(members.get("ada"))).isTrue();
  }

  @Test
  void an_instance_in_a_result_or_exception_is_its_stub() {
    Member member = members.get("result");

    assertThat(member.fluent().earn()).isEqualTo(1);
    assertThat(List.of(member.fluent(), member.shared())).containsOnly(member);
    assertThat(member.later()).succeedsWithin(SOON).isEqualTo(new Joined(member));
    assertThat(member.nested(clubs.get("echo")))
        .isEqualTo(Map.of("key", List.of(Optional.of(new Joined(member)))));
    assertThatThrownBy(member::reject)
        .isInstanceOfSatisfying(
            Rejected.class, thrown -> assertThat(thrown.member).isEqualTo(member));
    assertThat(member.earn()).isEqualTo(2);
    assertThat(member.leave()).isEqualTo(member);
  }

  @Test
  void an_instance_arrives_as_its_stub_on_every_route() {
    Member member = members.get("traveller");

    member.joinEveryWay();

    for (String route : List.of("call", "shared", "one-way", "message", "reminder", "event")) {
      await(route).atMost(SOON).until(() -> clubs.get(route).members().equals(Set.of(member)));
    }
  }

  @Test
  void an_instance_can_pass_itself_while_it_is_created() {
    members.get("founder").earn();

    assertThat(clubs.get("founded").members()).containsExactly(members.get("founder"));
  }

  @Test
  void a_start_fails_if_another_object_was_taken_for_the_instance() {
    assertThatThrownBy(() -> members.get("impostor").earn()).hasMessageContaining("SUPV07400");
  }

  @Test
  void another_object_of_the_class_is_a_value() {
    Member plain = new Member();
    plain.points = 7;

    assertThat(clubs.get("echo").echo(plain))
        .isExactlyInstanceOf(Member.class)
        .hasFieldOrPropertyWithValue("points", 7);
  }

  @Test
  void in_its_own_state_an_instance_stays_the_instance_and_a_stub_stays_a_stub() {
    Member member = members.get("owner");
    member.keep(member);

    assertThatThrownBy(member::fail).hasMessage("rolled back");
    assertThat(member.ownsLines()).containsExactly(true, false);
    supervisor.restartChild(members.child("owner").name());

    assertThat(member.ownsLines()).containsExactly(true, false);
    assertThat(member.lines()).containsExactly(new Line(member), new Line(member));
  }

  @Test
  void an_instance_that_is_its_own_snapshot_is_saved_with_its_fields() {
    OwnSnapshot bean = application.get(OwnSnapshot.class);
    bean.add();

    supervisor.restartChild("ownSnapshot");

    assertThat(bean.add()).isEqualTo(2);
  }
}
