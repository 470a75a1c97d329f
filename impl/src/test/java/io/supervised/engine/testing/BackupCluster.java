package io.supervised.engine.testing;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.supervised.ChildSpec;
import io.supervised.Durability;
import io.supervised.Keep;
import io.supervised.Supervisor;
import io.supervised.engine.ClusterSupervisor;
import io.supervised.engine.admin.cli.CommandRunner;
import io.supervised.engine.child.bean.BeanBuilder;
import io.supervised.engine.child.bean.BeanPolicy;
import io.supervised.engine.child.bean.InstanceFactory;
import io.supervised.engine.child.bean.OnDemand;
import io.supervised.engine.child.bean.SupervisedBean;
import io.supervised.engine.child.state.StateRules;
import io.supervised.engine.cluster.ClusterOptions;
import io.supervised.engine.node.options.AdminOptions;
import io.supervised.engine.registry.store.Store;
import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** A cluster with each kind of child that a backup must handle, and its command line. */
public final class BackupCluster implements AutoCloseable {

  public static final String TOKEN = "only-for-operators";

  public static class Counter {
    @Keep
    private int count;

    public int add(int amount) {
      count += amount;
      return count;
    }
  }

  /** Started explicitly, with EACH_CALL. */
  public static class Account extends Counter {}

  /** Started on demand and soon passivated. */
  static class Cart extends Counter {}

  /** The declared children total-0 to total-2, with HANDOFF. */
  static class Total extends Counter {}

  /** Declared on every node. */
  static class Gauge extends Counter {}

  private final TestNodes nodes;
  private final int adminPort = TestPorts.draw();

  public BackupCluster(String name) {
    nodes = new TestNodes(name);
  }

  public ClusterSupervisor start(String node) {
    return start(node, options -> options);
  }

  public ClusterSupervisor start(String node, Path directory) {
    return start(
        node,
        options -> options.with(
            Store.in(directory, options.name(), options.segments(), false, Clock.systemUTC())));
  }

  public ClusterSupervisor start(String node, UnaryOperator<ClusterOptions> options) {
    OnDemand carts = new OnDemand(
        Pattern.compile("cart-.+"),
        Optional.of(Duration.ofMillis(200)),
        true,
        Integer.MAX_VALUE,
        Optional.empty(),
        Optional.empty());
    return nodes.start(
        nodes
            .configuration()
            .in(options.apply(nodes.options()))
            .with(new AdminOptions(adminPort, "127.0.0.1", Optional.of(TOKEN), false))
            .named(node),
        kept(
            new SupervisedBean(
                "account", Account.class, 1, false, false, InstanceFactory.of(Account::new)),
            Durability.EACH_CALL),
        BeanBuilder.from(kept(
                new SupervisedBean(
                    "cart", Cart.class, 1, false, false, InstanceFactory.of(Cart::new)),
                Durability.HANDOFF))
            .withPolicy(BeanPolicy.DEFAULT.withOnDemand(carts))
            .build(),
        kept(
            BeanBuilder.from(
                    SupervisedBean.of("total", Total.class, InstanceFactory.of(Total::new)))
                .withInstances(3)
                .build(),
            Durability.HANDOFF),
        kept(
            new SupervisedBean("gauge", Gauge.class, 1, true, true, InstanceFactory.of(Gauge::new)),
            Durability.HANDOFF));
  }

  public static SupervisedBean kept(SupervisedBean bean, Durability durability) {
    return BeanBuilder.from(bean)
        .withState(StateRules.of(bean.type(), durability, Duration.ofHours(1), 0, List.of())
            .orElseThrow())
        .build();
  }

  public static ChildSpec.Builder<Account> account(String name) {
    return ChildSpec.of(Account.class).named(name);
  }

  public static int add(Supervisor node, String child, int amount) {
    return node.child(Counter.class, child).call(counter -> counter.add(amount));
  }

  /** Runs a command against a node, asserts its exit code, and returns its output. */
  public static String command(ClusterSupervisor node, int exitCode, Object... words) {
    return commandAt(node.adminUrl().orElseThrow().toString(), exitCode, words);
  }

  /** As {@link #command}, against an admin URL. */
  public static String commandAt(String url, int exitCode, Object... words) {
    ByteArrayOutputStream output = new ByteArrayOutputStream();
    PrintStream stream = new PrintStream(output, true, UTF_8);
    String[] arguments = Stream.concat(
            Stream.of(words).map(String::valueOf), Stream.of("--url=" + url, "--token=" + TOKEN))
        .toArray(String[]::new);
    assertThat(CommandRunner.run(false, stream, stream, arguments))
        .as(() -> output.toString(UTF_8))
        .isEqualTo(exitCode);
    return output.toString(UTF_8);
  }

  @Override
  public void close() {
    nodes.close();
  }
}
