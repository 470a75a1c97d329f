package io.supervised.engine.group;

import static org.assertj.core.api.Assertions.assertThat;

import io.supervised.ChildInfo;
import io.supervised.ChildState;
import io.supervised.ClusterNode;
import io.supervised.Strategy;
import io.supervised.Token;
import io.supervised.engine.bean.BeanPolicy;
import io.supervised.engine.bean.GroupPlace;
import io.supervised.engine.bean.InstanceFactory;
import io.supervised.engine.bean.SupervisedBean;
import io.supervised.engine.registry.ChildEntry;
import io.supervised.engine.registry.DesiredState;
import io.supervised.engine.registry.GroupStatus;
import io.supervised.engine.registry.History;
import io.supervised.engine.registry.Version;
import java.time.Instant;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import org.junit.jupiter.api.Test;

/** What a child of a group may do, by what is known of the others. */
class GroupTiesTest {

  private static final ClusterNode NODE = new ClusterNode("a", new UUID(0, 1));
  private static final Token LIFE = token(7);

  private final GroupRoster roster =
      new GroupRoster(new ChildGroups(List.of(bean("first", 1), bean("second", 2))));
  private final Set<ClusterNode> members = new HashSet<>(Set.of(NODE));
  private long writes;

  @Test
  void the_first_begins_at_once_and_the_next_once_it_is_active() {
    assertThat(ties("first").mayBegin()).isTrue();
    assertThat(ties("second").mayBegin()).isFalse();
    learn("first", ChildState.STARTING, GroupStatus.NONE);
    assertThat(ties("second").mayBegin()).isFalse();
    learn("first", ChildState.ACTIVE, GroupStatus.NONE);
    assertThat(ties("second").mayBegin()).isTrue();
  }

  @Test
  void one_that_runs_on_a_node_that_is_gone_does_not_run() {
    learn("first", ChildState.ACTIVE, GroupStatus.NONE);
    members.clear();
    assertThat(ties("second").mayBegin()).isFalse();
  }

  @Test
  void one_that_was_terminated_holds_nobody_up() {
    roster.learn(
        "first",
        new ChildEntry(new DesiredState.Ended(new UUID(0, 1)), version(), version(), null));
    assertThat(ties("second").mayBegin()).isTrue();
  }

  @Test
  void one_that_is_to_begin_anew_itself_is_waited_for() {
    learn("first", ChildState.ACTIVE, GroupStatus.NONE);
    learn("second", ChildState.RESTARTING, GroupStatus.NONE.ended(LIFE));
    assertThat(ties("second").mayBegin())
        .as("first follows no end of second yet")
        .isFalse();
    learn("first", ChildState.ACTIVE, GroupStatus.NONE.following(ties("first").ends()));
    assertThat(ties("second").mayBegin()).isTrue();
  }

  @Test
  void one_that_has_ended_waits_until_those_after_it_have_stopped() {
    learn("second", ChildState.ACTIVE, GroupStatus.NONE);
    learn("first", ChildState.RESTARTING, GroupStatus.NONE.ended(LIFE));
    assertThat(ties("first").mayBegin()).isFalse();
    learn("second", ChildState.RESTARTING, GroupStatus.NONE);
    assertThat(ties("first").mayBegin()).isTrue();
  }

  @Test
  void an_end_that_is_told_late_changes_nothing_that_is_newer() {
    ChildEntry late = entry(ChildState.RESTARTING, GroupStatus.NONE.ended(LIFE));
    learn("first", ChildState.ACTIVE, GroupStatus.NONE);
    assertThat(roster.learn("first", late)).isFalse();
    assertThat(ties("second").mayBegin()).isTrue();
  }

  @Test
  void a_group_is_given_up_by_the_one_that_has_ended_too_often_alone() {
    learn("second", ChildState.GIVEN_UP, GroupStatus.NONE.waiting(true));
    assertThat(ties("first").givenUp()).isEmpty();
    learn("first", ChildState.GIVEN_UP, GroupStatus.NONE);
    assertThat(ties("second").givenUp())
        .contains("its group 'g' is given up because of 'first': sick");
  }

  private GroupTies ties(String child) {
    return roster.ties(child, members::contains).orElseThrow();
  }

  private void learn(String child, ChildState state, GroupStatus standing) {
    assertThat(roster.learn(child, entry(state, standing))).isTrue();
  }

  private ChildEntry entry(ChildState state, GroupStatus standing) {
    ChildInfo report =
        new ChildInfo("any", "any", state, NODE, LIFE, 0, Instant.EPOCH).because("sick");
    return new ChildEntry(
        new DesiredState.AsDeclared(),
        Version.NONE,
        version(),
        report,
        new History(List.of(), Map.of(), standing));
  }

  private Version version() {
    writes++;
    return new Version(token(1), writes);
  }

  private static Token token(long grant) {
    return new Token(1, "p", grant, 0);
  }

  private static SupervisedBean bean(String name, int order) {
    return SupervisedBean.of(name, Object.class, InstanceFactory.of(Object::new))
        .under(BeanPolicy.DEFAULT.in(new GroupPlace("g", Strategy.ONE_FOR_ALL, order)));
  }
}
