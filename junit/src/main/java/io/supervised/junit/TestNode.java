package io.supervised.junit;

import static java.util.stream.Collectors.toSet;

import io.supervised.ChildInfo;
import io.supervised.Supervisor;
import io.supervised.cdi.SupervisedExtension;
import io.supervised.engine.ClusterSupervisor;
import io.supervised.engine.DeliveryControl;
import io.supervised.engine.FaultInjection;
import io.supervised.engine.child.bean.SupervisedBean;
import jakarta.enterprise.inject.se.SeContainer;
import jakarta.enterprise.inject.se.SeContainerInitializer;
import java.lang.annotation.Annotation;
import java.util.List;
import java.util.ServiceLoader;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.eclipse.microprofile.config.Config;
import org.eclipse.microprofile.config.spi.ConfigProviderResolver;
import org.junit.jupiter.api.extension.ExtensionConfigurationException;

/** A node of a {@link TestCluster}: the application in its own CDI container. Thread-safe. */
public final class TestNode {

  private final TestCluster cluster;
  private final String name;
  private final ClassLoader loader =
      new NodeClassLoader(Thread.currentThread().getContextClassLoader());
  private final Config config;
  private final SeContainer container;
  private final ClusterSupervisor supervisor;
  private volatile boolean member = true;
  private Runnable destroyChildren = () -> {};

  TestNode(
      TestCluster cluster,
      String name,
      NodeConfiguration configuration,
      boolean discovery,
      List<Class<?>> beans) {
    this.cluster = cluster;
    this.name = name;
    this.config = configuration.register(loader);
    this.container = inLoader(() -> start(discovery, beans));
    this.supervisor = container.select(ClusterSupervisor.class).get();
    FaultInjection.repeatUnits(supervisor);
  }

  private SeContainer start(boolean discovery, List<Class<?>> beans) {
    SeContainerInitializer starting = initializer()
        .addExtensions(
            new ListedBeans(beans),
            new SessionBeans(),
            new ServerResources(),
            new ClockInstaller(cluster.clock()))
        .setClassLoader(loader)
        .addBeanClasses(beans.toArray(Class<?>[]::new));
    if (!discovery) {
      starting.disableDiscovery().addExtensions(new SupervisedExtension());
    }
    if (isWeld(starting.getClass())) {
      starting.addProperty(
          "org.jboss.weld.se.additionalBeanDefiningAnnotations", SessionBeans.annotations(loader));
    }
    return starting.initialize();
  }

  /** Prefers a container that the application has added to Weld, which comes with this module. */
  private SeContainerInitializer initializer() {
    return ServiceLoader.load(SeContainerInitializer.class, loader).stream()
        .filter(provider -> !isWeld(provider.type()))
        .findFirst()
        .map(ServiceLoader.Provider::get)
        .orElseGet(SeContainerInitializer::newInstance);
  }

  private static boolean isWeld(Class<?> initializer) {
    return initializer.getName().startsWith("org.jboss.weld.");
  }

  /** Returns the name of the node in the cluster. */
  public String name() {
    return name;
  }

  /** Returns a bean of this node. For a supervised class, returns the stub that calls the child on whichever node hosts it. */
  public <T> T get(Class<T> type, Annotation... qualifiers) {
    return container.select(type, qualifiers).get();
  }

  /** Returns this node's supervisor. */
  public Supervisor supervisor() {
    return supervisor;
  }

  /** Whether it has not been stopped, killed, cut off or paused. */
  boolean isMember() {
    return member;
  }

  /** Shuts the node down gracefully, handing its children and their states to the other nodes. Has no effect after a fault. */
  public synchronized void stop() {
    if (member) {
      member = false;
      close();
    }
  }

  /** Without this check, a test would wait a minute for its first child. */
  void requireSupervisedBeans() {
    if (DeliveryControl.beans(supervisor).isEmpty()) {
      throw new ExtensionConfigurationException(
          "@SupervisedCluster found no supervised bean. List the classes, as in"
              + " @SupervisedCluster(discovery = false, beans = {Cart.class}), which a Quarkus"
              + " project requires, or add META-INF/beans.xml to the main resources");
    }
  }

  ClusterSupervisor engine() {
    return supervisor;
  }

  /** Whether this node sees no pending moves. */
  boolean isAtRest() {
    return supervisor.isBalanced();
  }

  /** Whether this node lists all children that start automatically. They are listed only after their first start. */
  boolean listsDeclaredChildren() {
    Set<String> listed = supervisor.children().stream().map(ChildInfo::name).collect(toSet());
    return DeliveryControl.beans(supervisor).stream()
        .filter(SupervisedBean::autoStart)
        .allMatch(bean -> listed.containsAll(TestControl.declaredNames(bean, name)));
  }

  /** Whether this node considers the other one a member. */
  boolean knows(TestNode other) {
    return supervisor.nodes().stream().anyMatch(node -> node.name().equals(other.name));
  }

  /**
   * Simulates {@code kill -9}, and returns when the other nodes have removed this one. Its children take no last snapshot, its observers get
   * no further cluster events, and no {@code @PreDestroy} method runs before the test has ended. Because the JVM survives, their work is
   * interrupted, and a call that ignores that may finish. Has no effect after a stop or another fault.
   *
   * @throws AssertionError if another node still lists this one after a minute
   */
  public void kill() {
    fault(node -> destroyChildren = FaultInjection.kill(node));
    cluster.awaitEndOf(this);
  }

  /** Partitions the node from all others, permanently. It stops its children when its lease expires. */
  public void cutOff() {
    fault(FaultInjection::cutOff);
  }

  /**
   * Simulates a long JVM pause, permanently. The other nodes take over the children when the lease expires, but this node does not notice:
   * calls made on it still run in the old instances. Use it to find side effects that the {@link io.supervised.ChildContext#token() fencing
   * token} should guard.
   */
  public void pause() {
    fault(FaultInjection::pause);
  }

  private synchronized void fault(Consumer<ClusterSupervisor> what) {
    if (member) {
      member = false;
      what.accept(supervisor);
    }
  }

  /** Releases the node after the test. */
  synchronized void end() {
    if (container.isRunning()) {
      FaultInjection.crash(supervisor);
      close();
    }
  }

  private void close() {
    inLoader(() -> {
      try (container) {
        destroyChildren.run();
      }
      return name;
    });
    ConfigProviderResolver.instance().releaseConfig(config);
  }

  private <T> T inLoader(Supplier<T> work) {
    Thread thread = Thread.currentThread();
    ClassLoader before = thread.getContextClassLoader();
    thread.setContextClassLoader(loader);
    try {
      return work.get();
    } finally {
      thread.setContextClassLoader(before);
    }
  }
}
