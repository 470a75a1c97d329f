package io.supervised.engine.core;

import static org.assertj.core.api.Assertions.assertThat;

import io.supervised.engine.core.member.Address;
import io.supervised.engine.core.member.ClusterHosts;
import io.supervised.engine.core.member.ClusterSettings;
import io.supervised.engine.core.member.HostList;
import io.supervised.engine.core.member.Member;
import io.supervised.engine.core.member.NodeId;
import io.supervised.engine.core.message.Time;
import io.supervised.engine.core.state.MoveLimits;
import io.supervised.engine.core.state.ProtocolConfig;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A node is written as its host and its list: {@code d:abc} is unlisted. A capital host runs release d8b219a. */
class HostListAdmissionTest {

  @ParameterizedTest
  @CsvSource(textBlock = """
      a:abc b:abc,               d:abc,    true
      a:abc b:abc,               d:xyz,    true
      a:abc b:abc,               d:abcd,   true
      a:abc b:abc d:abcd,        e:abcde,  true
      a:abc b:abc,               d:cde,    false
      a:ab b:ab,                 c:abc,    true
      a:a,                       b:ab,     false
      a:abc c:abc,               b:abcd,   true
      a:abc c:abc,               b:abcde,  false
      a:abc c:abc d:abc,         b:bcd,    true
      a:abc c:abc d:bcd,         b:bcd,    false
      a:abc c:abc,               b:bcd,    false
      a:abc b:bcd c:abc,         d:bcd,    false
      a:abc b:abcd,              c:abce,   false
      a:abcd c:abcd d:abcd,      b:bcd,    true
      a:abcd c:abcd,             b:bcd,    false
      a:abc c:abc,               b:bc,     false
      a:ab c:ab,                 b:abc,    true
      a:ab c:abc,                b:abc,    false
      a:abc b:abc,               C:abc,    true
      a:abc B:abc,               c:abc,    true
      a:abc B:abc,               d:abc,    false
      a:abc B:abc,               c:abcd,   false
      a:abc d:abc,               B:abc,    false
      """)
  void a_list_is_admitted_only_if_it_cannot_bootstrap_a_second_cluster(
      String present, String candidate, boolean admitted) {
    List<Member> members =
        Stream.of(present.split(" ")).map(HostListAdmissionTest::member).toList();

    assertThat(NextEpoch.canJoin(stateOfFirst(members), member(candidate), members))
        .isEqualTo(admitted);
  }

  @ParameterizedTest
  @CsvSource({"b:abcd, 1, true", "b:abcd, 2, false", "b:abc, 2, true"})
  void a_delayed_request_of_a_replaced_process_begins_no_list_change(
      String written, long answeringProcess, boolean admitted) {
    List<Member> members = List.of(member("a:abc"), member("c:abc"));
    Member candidate = member(written);
    NodeId answering = new NodeId(new UUID(answeringProcess, 'b'));
    State state = MembershipWatcher.onConnected(
            stateOfFirst(members), candidate.address(), answering)
        .state();

    assertThat(NextEpoch.canJoin(state, candidate, members)).isEqualTo(admitted);
  }

  private static State stateOfFirst(List<Member> members) {
    HostList list = HostList.heldBy(members.get(0)).orElseThrow();
    ProtocolConfig setup = new ProtocolConfig(
        World.TIMING,
        new ClusterHosts(list.addresses(), list.quorum(), 0, false, 0),
        false,
        false,
        false,
        MoveLimits.of(1, 0, 0));
    return new State(setup, members.get(0), new Time(0, 0));
  }

  private static Member member(String written) {
    String host = written.substring(0, 1).toLowerCase(Locale.ROOT);
    String list = written.substring(2);
    String places =
        list.chars().mapToObj(each -> (char) each + ":17800").collect(Collectors.joining(","));
    String quorum =
        list.contains(host) ? (list.length() / 2 + 1) + " of " + places : ClusterSettings.UNLISTED;
    UUID id = new UUID(1, host.charAt(0));
    return new Member(
        new NodeId(id),
        host,
        new Address(host, 18_000),
        id,
        new ClusterSettings(4, "replicated", 1, 300, quorum, "none", "safe", "all"),
        written.startsWith(host) ? Set.of(HostListTracker.ELASTIC) : Set.of());
  }
}
