package io.supervised.engine.segment.group;

import static org.assertj.core.api.Assertions.assertThat;

import io.supervised.ChildInfo;
import io.supervised.ChildState;
import io.supervised.ClusterNode;
import io.supervised.Strategy;
import io.supervised.Token;
import io.supervised.engine.child.bean.BeanBuilder;
import io.supervised.engine.child.bean.BeanPolicy;
import io.supervised.engine.child.bean.GroupPosition;
import io.supervised.engine.child.bean.InstanceFactory;
import io.supervised.engine.child.bean.Policies;
import io.supervised.engine.child.bean.SupervisedBean;
import io.supervised.engine.registry.ChildEntry;
import io.supervised.engine.registry.DesiredState;
import io.supervised.engine.registry.Version;
import io.supervised.engine.registry.history.EntityFacts;
import io.supervised.engine.registry.history.GroupStatus;
import io.supervised.engine.registry.history.MoveHistory;
import io.supervised.engine.registry.history.SupervisionHistory;
import java.time.Instant;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import org.junit.jupiter.api.Test;

/** The entries of the other children in a group determine what a child may do. */
class GroupDependenciesTest {

  private static final ClusterNode NODE = new ClusterNode("a", new UUID(0, 1));
  private static final Token ACTIVATION = token(7);

  private final GroupRoster roster =
      new GroupRoster(new ChildGroups(List.of(bean("first", 1), bean("second", 2))));
  private final Set<ClusterNode> members = new HashSet<>(Set.of(NODE));
  private long writes;

  @Test
  void the_first_child_starts_at_once_and_the_next_once_the_first_is_active() {
    assertThat(dependenciesOf("first").mayBegin()).isTrue();
    assertThat(dependenciesOf("second").mayBegin()).isFalse();
    learn("first", ChildState.STARTING, GroupStatus.NONE);
    assertThat(dependenciesOf("second").mayBegin()).isFalse();
    learn("first", ChildState.ACTIVE, GroupStatus.NONE);
    assertThat(dependenciesOf("second").mayBegin()).isTrue();
  }

  @Test
  void a_child_on_a_departed_node_does_not_count_as_running() {
    learn("first", ChildState.ACTIVE, GroupStatus.NONE);
    members.clear();
    assertThat(dependenciesOf("second").mayBegin()).isFalse();
  }

  @Test
  void a_terminated_child_blocks_no_other() {
    roster.learn(
        "first",
        new ChildEntry(new DesiredState.Ended(new UUID(0, 1)), version(), version(), null));
    assertThat(dependenciesOf("second").mayBegin()).isTrue();
  }

  @Test
  void a_child_waits_for_an_earlier_one_that_must_restart() {
    learn("first", ChildState.ACTIVE, GroupStatus.NONE);
    learn("second", ChildState.RESTARTING, GroupStatus.NONE.ended(ACTIVATION));
    assertThat(dependenciesOf("second").mayBegin())
        .as("first follows no end of second yet")
        .isFalse();
    learn(
        "first",
        ChildState.ACTIVE,
        GroupStatus.NONE.following(dependenciesOf("first").endsDigest()));
    assertThat(dependenciesOf("second").mayBegin()).isTrue();
  }

  @Test
  void an_ended_child_waits_until_the_later_ones_have_stopped() {
    learn("second", ChildState.ACTIVE, GroupStatus.NONE);
    learn("first", ChildState.RESTARTING, GroupStatus.NONE.ended(ACTIVATION));
    assertThat(dependenciesOf("first").mayBegin()).isFalse();
    learn("second", ChildState.RESTARTING, GroupStatus.NONE);
    assertThat(dependenciesOf("first").mayBegin()).isTrue();
  }

  @Test
  void a_late_report_of_an_end_does_not_replace_a_newer_entry() {
    ChildEntry late = entry(ChildState.RESTARTING, GroupStatus.NONE.ended(ACTIVATION));
    learn("first", ChildState.ACTIVE, GroupStatus.NONE);
    assertThat(roster.learn("first", late)).isFalse();
    assertThat(dependenciesOf("second").mayBegin()).isTrue();
  }

  @Test
  void only_the_child_that_exceeded_its_limit_causes_the_group_to_be_given_up() {
    learn("second", ChildState.GIVEN_UP, GroupStatus.NONE.waiting(true));
    assertThat(dependenciesOf("first").givenUpReason()).isEmpty();
    learn("first", ChildState.GIVEN_UP, GroupStatus.NONE);
    assertThat(dependenciesOf("second").givenUpReason())
        .contains("its group 'g' is given up because of 'first': sick");
  }

  private GroupDependencies dependenciesOf(String child) {
    return roster.dependenciesOf(child, members::contains).orElseThrow();
  }

  private void learn(String child, ChildState state, GroupStatus status) {
    assertThat(roster.learn(child, entry(state, status))).isTrue();
  }

  private ChildEntry entry(ChildState state, GroupStatus status) {
    ChildInfo report =
        new ChildInfo("any", "any", state, NODE, ACTIVATION, 0, Instant.EPOCH).because("sick");
    return new ChildEntry(
        new DesiredState.AsDeclared(),
        Version.NONE,
        version(),
        report,
        new SupervisionHistory(List.of(), Map.of(), status, MoveHistory.NONE, EntityFacts.NONE));
  }

  private Version version() {
    writes++;
    return new Version(token(1), writes);
  }

  private static Token token(long grant) {
    return new Token(1, "p", grant, 0);
  }

  private static SupervisedBean bean(String name, int order) {
    return BeanBuilder.from(SupervisedBean.of(name, Object.class, InstanceFactory.of(Object::new)))
        .withPolicy(Policies.withGroupPosition(
            BeanPolicy.DEFAULT, new GroupPosition("g", Strategy.ONE_FOR_ALL, order)))
        .build();
  }
}
