package io.supervised.engine.cluster.peer;

import static org.assertj.core.api.Assertions.assertThat;

import io.supervised.engine.cluster.peer.ConnectAttempt.Outcome;
import io.supervised.engine.core.member.Address;
import io.supervised.engine.core.member.NodeId;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import org.junit.jupiter.api.Test;

class AddressResolverTest {

  private static final Address POD = new Address("pod", 1);
  private static final String FIRST = "10.0.0.1";
  private static final String SECOND = "10.0.0.2";

  private final Map<String, List<String>> names =
      new HashMap<>(Map.of("self", List.of("10.0.0.9")));
  private final Set<String> answering = new HashSet<>();
  private final Set<String> silent = new HashSet<>();
  private final AddressResolver pod = new AddressResolver(POD, new Address("self", 1), this::find);

  private InetAddress[] find(String name) throws UnknownHostException {
    if (!names.containsKey(name)) {
      throw new UnknownHostException(name);
    }
    return names.get(name).stream().map(AddressResolverTest::machine).toArray(InetAddress[]::new);
  }

  private static InetAddress machine(String address) {
    try {
      return InetAddress.getByName(address);
    } catch (UnknownHostException impossible) {
      throw new AssertionError(impossible);
    }
  }

  private Outcome search() {
    return pod.search(this::attempt).outcome();
  }

  private ConnectAttempt attempt(InetAddress machine) {
    String address = machine.getHostAddress();
    if (answering.contains(address)) {
      Hello hello = new Hello("shop", MessageCodec.VERSION, new NodeId(UUID.randomUUID()), POD);
      return new ConnectAttempt(Outcome.ANSWERED, null, hello, null);
    }
    return new ConnectAttempt(
        silent.contains(address) ? Outcome.SILENT : Outcome.REFUSED, null, null, null);
  }

  @Test
  void a_node_is_found_at_each_address_that_its_name_has() {
    names.put("pod", List.of(FIRST, SECOND));
    answering.add(SECOND);
    assertThat(search()).isEqualTo(Outcome.ANSWERED);
  }

  @Test
  void a_node_that_connects_from_a_new_host_is_found_before_the_dns_lists_it() {
    names.put("pod", List.of(FIRST));
    answering.add(SECOND);
    assertThat(search()).isEqualTo(Outcome.REFUSED);
    pod.recordInboundHost(machine(SECOND));
    assertThat(search()).isEqualTo(Outcome.ANSWERED);
    assertThat(search()).as("it stays known").isEqualTo(Outcome.ANSWERED);
  }

  @Test
  void a_refusal_by_the_new_pod_does_not_prove_that_the_silent_old_one_is_dead() {
    names.put("pod", List.of(FIRST));
    answering.add(FIRST);
    search();
    answering.clear();
    silent.add(FIRST);
    names.put("pod", List.of(SECOND));
    assertThat(search()).isEqualTo(Outcome.SILENT);
    silent.clear();
    assertThat(search()).isEqualTo(Outcome.REFUSED);
  }

  @Test
  void an_unknown_name_is_inconclusive() {
    assertThat(search()).isEqualTo(Outcome.SILENT);
  }
}
