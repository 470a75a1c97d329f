package io.supervised.cdi.config;

import static org.assertj.core.api.Assertions.assertThat;

import io.supervised.engine.cluster.peer.NodePorts;
import io.supervised.launcher.TimeFactor;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class ListedHostsTest {

  private static final Duration LONG = TimeFactor.minutes(1);

  private final NodePorts ours = new NodePorts("shop-0", 17_800);
  private final NodePorts theirs = new NodePorts("shop-1", 17_800);
  private final Map<String, Integer> unknownFor = new HashMap<>();

  /** Each name but that of this machine is unknown, and that for so many questions. */
  private InetAddress find(String host) throws UnknownHostException {
    if (unknownFor.merge(host, -1, Integer::sum) >= 0) {
      throw new UnknownHostException(host);
    }
    return host.equals(ours.host())
        ? InetAddress.getLoopbackAddress()
        : InetAddress.getByAddress(new byte[] {(byte) 198, 51, 100, 1});
  }

  @Test
  void a_machine_waits_until_the_dns_knows_its_name() {
    unknownFor.put(ours.host(), 3);
    ListedHosts hosts = new ListedHosts(List.of(ours, theirs), this::find);
    List<String> warnings =
        ConfigReaderTest.warnings(() -> assertThat(hosts.here(LONG)).containsExactly(ours));
    assertThat(warnings).singleElement().asString().contains("SUPV00306", "[shop-0]", "1m");
  }

  @Test
  void it_does_not_wait_for_the_names_of_others() {
    unknownFor.put(theirs.host(), Integer.MAX_VALUE);
    ListedHosts hosts = new ListedHosts(List.of(ours, theirs), this::find);
    assertThat(hosts.here(LONG)).containsExactly(ours);
    assertThat(hosts.unknown()).containsExactly("shop-1");
  }

  @Test
  void nor_when_all_names_are_known_and_none_is_its_own() {
    assertThat(new ListedHosts(List.of(theirs), this::find).here(LONG)).isEmpty();
  }

  @Test
  void nor_longer_than_a_start_may_take() {
    unknownFor.put(ours.host(), Integer.MAX_VALUE);
    assertThat(new ListedHosts(List.of(ours), this::find).here(Duration.ZERO)).isEmpty();
  }
}
