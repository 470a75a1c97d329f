package io.supervised.tck.server;

import static org.assertj.core.api.Assertions.assertThat;

import io.supervised.tck.server.ShopClient.Request;
import java.util.List;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.atomic.AtomicIntegerArray;
import java.util.regex.Pattern;
import java.util.stream.IntStream;

/** Units of work that move money between a few accounts, which all customers of the {@link ReleaseLoad} share. Thread-safe. */
final class ReleaseTransfers {

  private static final List<String> ACCOUNTS = List.of("north", "east", "south", "west");
  private static final int BALANCE = 1_000_000;
  private static final int CENTS = 7;

  private final LoadBalancer balancer;
  private final AtomicIntegerArray acknowledged = new AtomicIntegerArray(ACCOUNTS.size());

  /** Opens the accounts. */
  ReleaseTransfers(LoadBalancer balancer) {
    this.balancer = balancer;
    for (String account : ACCOUNTS) {
      assertThat(perform("open/" + account + "/" + BALANCE)).isEqualTo("done");
    }
  }

  /** Makes one transfer, as the unit of an entity or of a bean, and checks the total while other transfers run. */
  void transfer() {
    ThreadLocalRandom random = ThreadLocalRandom.current();
    int from = random.nextInt(ACCOUNTS.size());
    int to = (from + random.nextInt(1, ACCOUNTS.size())) % ACCOUNTS.size();
    String command = "%s/%s/%s/%d"
        .formatted(
            random.nextBoolean() ? "byEntity" : "byBean",
            ACCOUNTS.get(from),
            ACCOUNTS.get(to),
            CENTS);
    assertThat(perform(command)).as(command).isEqualTo("done");
    acknowledged.addAndGet(from, -CENTS);
    acknowledged.addAndGet(to, CENTS);
    assertThat(IntStream.of(balances()).sum()).as("total").isEqualTo(ACCOUNTS.size() * BALANCE);
  }

  /** Each acknowledged transfer has taken effect once. None may be in flight. */
  void assertKept() {
    assertThat(balances())
        .containsExactly(IntStream.range(0, ACCOUNTS.size())
            .map(account -> BALANCE + acknowledged.get(account))
            .toArray());
  }

  private int[] balances() {
    return Pattern.compile("\\d+")
        .matcher(perform("balances/" + String.join("/", ACCOUNTS)))
        .results()
        .mapToInt(balance -> Integer.parseInt(balance.group()))
        .toArray();
  }

  private String perform(String command) {
    return balancer.send(balancer.any(), "", Request.savings(command)).ok();
  }
}
