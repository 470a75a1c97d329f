package io.supervised.junit;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.supervised.BeforeLastSnapshot;
import io.supervised.Durability;
import io.supervised.Keep;
import io.supervised.NoSuchChildException;
import io.supervised.Supervised;
import io.supervised.TransactionalState;
import jakarta.annotation.PreDestroy;
import jakarta.annotation.Resource;
import jakarta.ejb.EJB;
import jakarta.ejb.Stateless;
import jakarta.enterprise.context.Dependent;
import jakarta.enterprise.inject.Produces;
import jakarta.inject.Inject;
import jakarta.persistence.EntityManager;
import jakarta.persistence.PersistenceContext;
import jakarta.transaction.Transactional;
import java.io.IOException;
import java.io.InputStream;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.Principal;
import java.time.Clock;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A project without {@code META-INF/beans.xml} that is written and configured for a server. */
class WarProjectTest {

  private static final List<String> CALLBACKS = new CopyOnWriteArrayList<>();

  @Stateless
  public static class Prices {
    public int of(String item) {
      return item.length();
    }
  }

  @Supervised(durability = Durability.EACH_CALL, keepOn = IllegalStateException.class)
  @TransactionalState
  public static class Basket {
    @Inject
    Prices injected;

    @EJB
    Prices referenced;

    @Inject
    Principal user;

    @PersistenceContext
    EntityManager entities;

    @Resource
    Clock clock;

    @Keep
    int total;

    @Transactional
    public int add(String item) {
      total += injected.of(item) + referenced.of(item);
      return total;
    }

    public Instant time() {
      return clock.instant();
    }

    public void flush() {
      entities.flush();
    }

    @BeforeLastSnapshot
    void beforeLastSnapshot() {
      CALLBACKS.add("snapshot");
    }

    @PreDestroy
    void destroy() {
      CALLBACKS.add("destroy");
    }
  }

  @Dependent
  static class Doubles {
    @Produces
    Clock clock() {
      return Clock.fixed(Instant.EPOCH, ZoneOffset.UTC);
    }
  }

  @Supervised
  static class Undiscovered {
    void call() {}
  }

  @TempDir
  Path project;

  private final ClassLoader original = Thread.currentThread().getContextClassLoader();
  private TestCluster cluster;

  @BeforeEach
  void createProject() throws IOException {
    CALLBACKS.clear();
    Files.writeString(project.resolve("pom.xml"), "<packaging>war</packaging>");
    Path classes = project.resolve("target/classes");
    for (Class<?> type : List.of(Prices.class, Basket.class, Doubles.class)) {
      String file = type.getName().replace('.', '/') + ".class";
      Files.createDirectories(classes.resolve(file).getParent());
      try (InputStream code = original.getResourceAsStream(file)) {
        Files.copy(code, classes.resolve(file));
      }
    }
    Files.writeString(
        Files.createDirectory(classes.resolve("META-INF"))
            .resolve("microprofile-config.properties"),
        """
        supervised.transport.secret=${UNSET_SECRET}
        supervised.node.labels=${UNSET_ZONE}
        supervised.quorum.size=2
        supervised.data-source=jdbc/shop
        supervised.admin.port=${UNSET_PORT}
        supervised.executor=java:comp/DefaultManagedExecutorService
        supervised.call.deadline=PT1M
        supervised.store.path=%s
        """.formatted(project.resolve("store").toUri().getPath()));
    Thread.currentThread()
        .setContextClassLoader(new URLClassLoader(new URL[] {classes.toUri().toURL()}, original));
    cluster = new TestCluster(true, List.of(Doubles.class), Map.of());
  }

  @AfterEach
  void end() {
    Thread.currentThread().setContextClassLoader(original);
    cluster.close();
  }

  @Test
  void its_beans_run_without_the_server_and_without_its_store() {
    TestNode node = cluster.start();
    Basket basket = node.get(Basket.class);
    assertThat(basket.add("tea")).isEqualTo(6);
    assertThat(basket.time()).isEqualTo(Instant.EPOCH);
    assertThatThrownBy(basket::flush).hasMessageContaining(EntityManager.class.getName());
    assertThatThrownBy(
            () -> node.supervisor().child(Undiscovered.class, "any").run(Undiscovered::call))
        .isInstanceOf(NoSuchChildException.class)
        .hasMessageContaining("SUPV02850");
    node.stop();
    assertThat(CALLBACKS).containsExactly("snapshot", "destroy");
    assertThat(project.resolve("store")).doesNotExist();
  }

  @Test
  void a_killed_node_runs_no_callback_before_the_test_has_ended() {
    TestNode node = cluster.start();
    node.get(Basket.class).add("tea");
    node.kill();
    assertThat(CALLBACKS).isEmpty();
    cluster.close();
    assertThat(CALLBACKS).containsExactly("destroy");
  }

  @Test
  void the_web_descriptor_is_honoured() throws IOException {
    Files.writeString(
        Files.createDirectories(project.resolve("src/main/webapp/WEB-INF")).resolve("beans.xml"),
        "<beans xmlns='https://jakarta.ee/xml/ns/jakartaee' version='4.0' bean-discovery-mode='none'/>");
    assertThat(cluster.start().supervisor().find("basket")).isEmpty();
  }
}
