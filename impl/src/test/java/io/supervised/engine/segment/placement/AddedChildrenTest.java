package io.supervised.engine.segment.placement;

import static org.assertj.core.api.Assertions.assertThat;

import io.supervised.Restart;
import io.supervised.engine.child.bean.BeanPolicy;
import io.supervised.engine.core.member.Address;
import io.supervised.engine.core.member.ClusterSettings;
import io.supervised.engine.core.member.Member;
import io.supervised.engine.core.member.NodeId;
import io.supervised.engine.registry.StoredSpec;
import io.supervised.engine.segment.DeclaredChild;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import org.junit.jupiter.api.Test;

class AddedChildrenTest {

  private static final Member OLD = member("old", "invoices");
  private static final Member NEXT = member("next", "invoices", "mailer", "audit");
  private static final List<Member> MIXED = List.of(OLD, NEXT);

  private final AddedChildren added =
      new AddedChildren(List.of(declared("invoices"), declared("mailer"), declared("audit")));

  private static Member member(String name, String... beans) {
    return new Member(
        new NodeId(UUID.randomUUID()),
        name,
        new Address(name, 18_000),
        UUID.randomUUID(),
        new ClusterSettings(16, "replicated", 1, 3_000, "", "none", "safe", "all"),
        BeanLabels.of(List.of(beans)));
  }

  private static DeclaredChild declared(String bean) {
    StoredSpec spec =
        new StoredSpec(bean, Restart.PERMANENT, BeanPolicy.DEFAULT.limit(), 0, "", new byte[0]);
    return new DeclaredChild(bean, spec, 0);
  }

  @Test
  void a_call_waits_only_for_a_declared_child_whose_bean_a_member_lacks() {
    assertThat(added.mayBeUnstarted("mailer", MIXED)).isTrue();

    assertThat(added.mayBeUnstarted("mailer", List.of(NEXT))).isFalse();
    assertThat(added.mayBeUnstarted("invoices", MIXED)).isFalse();
    assertThat(added.mayBeUnstarted("unknown", MIXED)).isFalse();
  }

  @Test
  void a_call_stops_waiting_while_the_child_is_terminated() {
    assertThat(added.mayBeUnstarted("mailer", MIXED)).isTrue();

    added.check(child -> true);
    assertThat(added.mayBeUnstarted("mailer", MIXED)).isFalse();

    added.check(child -> false);
    assertThat(added.mayBeUnstarted("mailer", MIXED)).isTrue();
  }

  @Test
  void a_check_reads_only_what_a_call_has_asked_for_since_the_previous_one() {
    List<String> read = new ArrayList<>();
    added.mayBeUnstarted("mailer", MIXED);
    added.mayBeUnstarted("mailer", MIXED);

    added.check(read::add);
    added.check(read::add);

    assertThat(read).containsExactly("mailer");
  }
}
