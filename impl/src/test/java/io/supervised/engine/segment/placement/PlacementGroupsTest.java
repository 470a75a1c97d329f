package io.supervised.engine.segment.placement;

import static org.assertj.core.api.Assertions.assertThat;

import io.supervised.Constraint;
import io.supervised.Constraint.OnNode;
import io.supervised.Constraint.OnlyOn;
import io.supervised.Constraint.WithLabels;
import io.supervised.engine.core.member.Address;
import io.supervised.engine.core.member.ClusterSettings;
import io.supervised.engine.core.member.Member;
import io.supervised.engine.core.member.NodeId;
import io.supervised.engine.core.member.Placement;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.UUID;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("proves:placement")
class PlacementGroupsTest {

  private static final int HASHED = 16;
  private static final int GROUP = PlacementGroups.SEGMENTS_IN_GROUP;
  private static final Member A = member("a", 1);
  private static final Member B = member("b", 2, "gpu");
  private static final Member C = member("c", 3, "gpu", "ssd");
  private static final Member D = member("d", 4, "gpu", "ssd");

  private static Member member(String name, long id, String... labels) {
    ClusterSettings settings =
        new ClusterSettings(HASHED, "replicated", 1, 3_000, "", "none", "safe", "all");
    UUID uuid = new UUID(0, id);
    return new Member(new NodeId(uuid), name, new Address("h", 1), uuid, settings, Set.of(labels));
  }

  /** Assigns segments round-robin. */
  private static final Placement HASH = members -> {
    Map<Integer, NodeId> owners = new TreeMap<>();
    for (int segment = 0; segment < HASHED && !members.isEmpty(); segment++) {
      owners.put(segment, members.get(segment % members.size()).id());
    }
    return owners;
  };

  private static Placement groups(@Nullable Constraint... constraints) {
    return groups(member -> true, constraints);
  }

  private static Placement groups(Predicate<Member> eligible, @Nullable Constraint... constraints) {
    return new PlacementGroups(HASH, HASHED, Arrays.asList(constraints), eligible);
  }

  @Test
  void only_the_fingerprint_with_contracts_distinguishes_releases() {
    Member previous = member("a", 1, "supervised.release:1", "supervised.contracts:2");
    Member upgraded = member("b", 2, "supervised.contracts:2");
    Member changed = member("c", 3, "supervised.contracts:3");

    assertThat(ReleaseVisit.membersOf(0, List.of(previous, upgraded)))
        .containsExactly(previous, upgraded);
    assertThat(ReleaseVisit.membersOf(0, List.of(upgraded, changed))).containsExactly(changed);
  }

  /** The owners of the segments of a group. */
  private static List<@Nullable NodeId> of(int group, Map<Integer, NodeId> owners) {
    List<@Nullable NodeId> found = new ArrayList<>();
    for (int i = 0; i < GROUP; i++) {
      found.add(owners.get(HASHED + group * GROUP + i));
    }
    return found;
  }

  @Test
  void one_group_follows_the_newest_release_through_any_number_of_deployments() {
    Placement placement = groups(
        new ReleaseVisit(0, Set.of(), "").group(), new ReleaseVisit(1, Set.of(), "").group());
    for (int release = 1; release <= 100; release++) {
      Member old = member("old", release, Releases.PREFIX + release);
      Member next = member("next", release + 1, Releases.PREFIX + (release + 1));
      List<Member> both = List.of(old, next);

      assertThat(of(0, placement.among(both))).containsOnly(next.id());
      assertThat(of(1, placement.among(both))).containsOnly(old.id());
      assertThat(of(1, placement.among(List.of(next)))).containsOnly(next.id());
      assertThat(placement.isMisplaced(HASHED, old, both)).isTrue();
      assertThat(placement.isMisplaced(HASHED, next, both)).isFalse();
      assertThat(placement.isMisplaced(0, old, both)).isFalse();
    }
  }

  @Test
  void the_stored_text_of_a_visit_stays_readable() {
    String text = "labels=supervised.rank:1,supervised.release:861c4646\non=b";
    ReleaseVisit visit = new ReleaseVisit(1, Set.of("861c4646"), "on=b");

    assertThat(visit.text()).isEqualTo(text);
    assertThat(ReleaseVisit.parse(text)).contains(visit);
    assertThat(ReleaseVisit.groupOf(text)).isEqualTo("labels=supervised.rank:1");
  }

  @Test
  void without_constraints_the_hash_alone_decides() {
    assertThat(groups().among(List.of(A, B))).isEqualTo(HASH.among(List.of(A, B)));
  }

  @Test
  void a_preferred_node_holds_its_whole_group_and_the_others_share_it_while_it_is_absent() {
    Placement placement = groups(new OnNode("a"));
    assertThat(of(0, placement.among(List.of(A, B, C)))).containsOnly(A.id());
    assertThat(of(0, placement.among(List.of(B, C)))).containsOnly(B.id(), C.id());
  }

  @Test
  void other_nodes_hold_the_group_of_an_absent_required_node_but_run_none_of_its_children() {
    Constraint only = new OnlyOn("a");
    assertThat(of(0, groups(only).among(List.of(A, B, C)))).containsOnly(A.id());
    assertThat(of(0, groups(only).among(List.of(B, C)))).containsOnly(B.id(), C.id());
    assertThat(PlacementGroups.suits(only, "a", Set.of())).isTrue();
    assertThat(PlacementGroups.suits(only, "b", Set.of())).isFalse();
    assertThat(PlacementGroups.suits(new OnNode("a"), "b", Set.of())).isTrue();
  }

  @Test
  void a_node_must_have_all_required_labels() {
    Placement placement =
        groups(new WithLabels(Set.of("gpu", "ssd")), new WithLabels(Set.of("none")));
    Map<Integer, NodeId> owners = placement.among(List.of(A, B, C, D));
    assertThat(of(0, owners)).containsOnly(C.id(), D.id());
    assertThat(of(1, owners)).doesNotContainNull();
    Constraint both = new WithLabels(Set.of("gpu", "ssd"));
    assertThat(PlacementGroups.suits(both, "c", C.labels())).isTrue();
    assertThat(PlacementGroups.suits(both, "b", B.labels())).isFalse();
  }

  @Test
  void only_the_segments_of_a_leaving_node_move_among_nodes_with_a_label() {
    Placement placement = groups(new WithLabels(Set.of("gpu")));
    List<@Nullable NodeId> before = of(0, placement.among(List.of(A, B, C, D)));
    List<@Nullable NodeId> after = of(0, placement.among(List.of(A, B, D)));
    for (int i = 0; i < GROUP; i++) {
      if (!C.id().equals(before.get(i))) {
        assertThat(after.get(i)).isEqualTo(before.get(i));
      }
    }
    assertThat(after).doesNotContain(C.id()).doesNotContainNull();
  }

  @Test
  void ineligible_nodes_hold_no_segments() {
    PlacementOptions options = new PlacementOptions(Set.of(), Set.of("a", "ssd"));
    Placement placement = groups(options::isEligible, new OnNode("b"));
    assertThat(placement.among(List.of(A, B, C)).values()).containsOnly(A.id(), C.id());
    assertThat(placement.among(List.of(B))).isEmpty();
  }

  @Test
  void segments_reassigned_from_ineligible_nodes_stay_when_the_membership_changes() {
    Placement dealing = members -> {
      Map<Integer, NodeId> owners = new TreeMap<>();
      for (int segment = 0; segment < HASHED; segment++) {
        Member owner = List.of(A, B, C, D).get(segment % 4);
        Member dealt = members.get(segment / 4 % members.size());
        owners.put(segment, (members.contains(owner) ? owner : dealt).id());
      }
      return owners;
    };
    Placement placement =
        new PlacementGroups(dealing, HASHED, List.of(), member -> !member.equals(C));
    Map<Integer, NodeId> four = placement.among(List.of(A, B, C, D));
    Map<Integer, NodeId> three = placement.among(List.of(A, B, C));
    assertThat(four.values()).containsOnly(A.id(), B.id(), D.id());
    assertThat(three).hasSize(HASHED);
    four.forEach((segment, owner) -> {
      if (!owner.equals(D.id()) && segment % 4 == 2) {
        assertThat(three).containsEntry(segment, owner);
      }
    });
  }

  @Test
  void a_constraint_of_a_newer_version_places_nothing() {
    Placement placement = groups(member -> true, null, new OnlyOn("a"));
    Map<Integer, NodeId> owners = placement.among(List.of(A));
    assertThat(of(0, owners)).containsOnlyNulls();
    assertThat(of(1, owners)).containsOnly(A.id());
    assertThat(ConstraintText.read("moon=full")).isEmpty();
  }

  @Test
  void constraints_are_stored_as_equal_texts_if_they_are_equal() {
    for (Constraint each : List.of(
        new OnNode("a"),
        new OnlyOn("b"),
        new WithLabels(Set.of("gpu", "ssd")),
        new Constraint.NearTo("x=y"))) {
      assertThat(ConstraintText.read(ConstraintText.of(each))).contains(each);
    }
    assertThat(ConstraintText.of(new WithLabels(Set.of("ssd", "gpu"))))
        .isEqualTo(ConstraintText.of(new WithLabels(Set.of("gpu", "ssd"))));
  }
}
