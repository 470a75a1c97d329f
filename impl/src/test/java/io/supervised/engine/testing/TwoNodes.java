package io.supervised.engine.testing;

import static io.supervised.engine.testing.TestTimeouts.LONG_LEASE;
import static io.supervised.engine.testing.TestTimeouts.SOON;
import static org.awaitility.Awaitility.await;

import io.supervised.Child;
import io.supervised.ChildSpec;
import io.supervised.OutcomeUnknownException;
import io.supervised.engine.ClusterSupervisor;
import io.supervised.engine.call.CallOptions;
import io.supervised.engine.child.bean.BeanBuilder;
import io.supervised.engine.child.bean.InstanceFactory;
import io.supervised.engine.child.bean.SupervisedBean;
import io.supervised.engine.node.event.SupervisorListener;
import io.supervised.engine.node.options.Configuration;
import io.supervised.engine.node.options.Configurations;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** A node whose children stay there, and another one that calls them. */
public final class TwoNodes implements AutoCloseable {

  private final TestNodes nodes;
  private final ClusterSupervisor host;
  private final ClusterSupervisor other;

  /**
   * Two members of a cluster.
   *
   * @param beans creates the beans of a node, which may get that node from the supplier once it runs
   */
  public TwoNodes(
      String cluster,
      CallOptions calls,
      Function<Supplier<ClusterSupervisor>, List<SupervisedBean>> beans) {
    this.nodes = new TestNodes(cluster);
    this.host = start("a", calls, beans);
    this.other = start("b", calls, beans);
    await().atMost(SOON).until(() -> host.nodes().size() == 2 && other.nodes().size() == 2);
  }

  private ClusterSupervisor start(
      String name,
      CallOptions calls,
      Function<Supplier<ClusterSupervisor>, List<SupervisedBean>> beans) {
    ClusterSupervisor[] itself = new ClusterSupervisor[1];
    itself[0] = TestNodes.node(
        Configurations.with(
                Configuration.defaults().with(LONG_LEASE).in(nodes.options()).with(calls),
                Map.of("orders", Optional.of(Duration.ofSeconds(3))))
            .named(name),
        beans.apply(() -> itself[0]),
        SupervisorListener.NONE);
    nodes.register(itself[0]);
    itself[0].start();
    return itself[0];
  }

  /** A bean whose children are started by {@link #startChild}. */
  public static SupervisedBean template(Class<?> type, InstanceFactory factory) {
    return BeanBuilder.from(
            new SupervisedBean(type.getSimpleName(), type, 1, false, false, factory))
        .withPolicy(TestNodes.NEVER_CRASHES)
        .build();
  }

  /** Starts a child on the host, and waits until both nodes know that it runs. */
  public void startChild(Class<?> type, String name) {
    ChildSpec<?> spec = ChildSpec.of(type).named(name).onlyOn("a").build();
    await() // the node's deadline may be short, and a retry is harmless
        .atMost(SOON)
        .ignoreException(OutcomeUnknownException.class)
        .until(() -> host.startChild(spec).name().equals(name));
    for (ClusterSupervisor node : List.of(host, other)) {
      await().atMost(SOON).until(() -> node.whereIs(name).isPresent());
    }
  }

  public ClusterSupervisor host() {
    return host;
  }

  public ClusterSupervisor other() {
    return other;
  }

  public List<ClusterSupervisor> both() {
    return List.of(host, other);
  }

  /** The routes of a call: local in the caller's thread, local in another thread, and remote. */
  public List<CallRoute> routes() {
    return List.of(
        new CallRoute("direct", host, false),
        new CallRoute("queued", host, true),
        new CallRoute("remote", other, false));
  }

  public record CallRoute(String name, ClusterSupervisor node, boolean queued) {

    public <T> @Nullable Object ask(Class<T> type, String child, Child.Call<T, ?, ?> call) {
      Child<T> asked = node.child(type, child);
      try {
        return queued ? asked.callAsync(call).toCompletableFuture().get() : asked.call(call);
      } catch (ExecutionException failed) {
        throw CallRoute.<RuntimeException>sneakyThrow(failed.getCause());
      } catch (Exception failed) {
        throw CallRoute.<RuntimeException>sneakyThrow(failed);
      }
    }

    @SuppressWarnings({"unchecked", "TypeParameterUnusedInFormals"})
    private static <X extends Throwable> X sneakyThrow(@Nullable Throwable thrown) throws X {
      throw (X) thrown;
    }

    @Override
    public String toString() {
      return name;
    }
  }

  @Override
  public void close() {
    nodes.close();
  }
}
