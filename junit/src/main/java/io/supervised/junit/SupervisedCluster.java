package io.supervised.junit;

import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Inherited;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import org.junit.jupiter.api.extension.ExtendWith;

/**
 * Starts a new, isolated cluster for each test of a class, and passes it as a parameter of type {@link TestCluster}. Each node runs the
 * application in its own CDI container inside the JVM of the test. Weld SE and SmallRye Config come with this module.
 *
 * <pre>{@code
 * @SupervisedCluster(nodes = 2)
 * class CounterTest {
 *   @Test
 *   void keeps_the_count_when_its_node_is_killed(TestCluster cluster) {
 *     TestNode host = cluster.nodeOf("counter");
 *     host.get(Counter.class).next();
 *     host.kill();
 *
 *     assertEquals(2, cluster.another(host).get(Counter.class).next());
 *   }
 * }
 * }</pre>
 *
 * <p>Nodes read the application's configuration, but ignore {@code supervised.transport.*}, {@code quorum.*}, {@code store.*}, {@code
 * admin.*}, {@code data-source}, {@code executor} and {@code nodes.eligible} unless {@link #settings()} has the key. A test therefore never opens the
 * application's store. Settings that refer to an unset variable take their defaults.
 *
 * <p>A test fails at once if the container finds no supervised bean. In a Quarkus project, list the {@link #beans()} and turn off
 * {@link #discovery()}, or use {@link TestControl} in a {@code @QuarkusTest}.
 *
 * <p>Session beans run as plain CDI beans. Fields with {@code @EJB}, {@code @Resource}, {@code @PersistenceContext} or {@code
 * @PersistenceUnit}, and injected interfaces of a server, get the bean of their type. Without such a bean, an interface gets a placeholder
 * that throws {@link IllegalStateException} when it is used.
 *
 * <p>Each cluster has a unique name, and uses loopback ports from 12000 to 16799, also in a Kubernetes pod. It sets
 * {@code supervised.transport.insecure=true}, so that a test writes no secret into the home directory, and allows an
 * in-process database. Unless {@link #settings()} names a store, the data is in memory. The state of a
 * {@link io.supervised.TransactionalState} bean is then only replicated, and jobs and workflows follow the JTA
 * transactions of the test without a database.
 *
 * <p>Each {@link io.supervised.UnitOfWork} is rolled back when its method first returns, and is repeated. A unit that
 * has changed an argument therefore throws {@link io.supervised.UnitAbortedException}. A unit is spared if it runs
 * once, runs during the start of its node, or has used a third of its deadline.
 */
@Target(ElementType.TYPE)
@Retention(RetentionPolicy.RUNTIME)
@Inherited
@Documented
@ExtendWith(ClusterExtension.class)
public @interface SupervisedCluster {

  /**
   * The number of nodes at the start of each test. Default: 3.
   *
   * @return from 1 to 20
   */
  int nodes() default 3;

  /**
   * Whether the container discovers beans: in archives and directories with {@code META-INF/beans.xml}, and in the main classes of a WAR
   * project with the standard directory layout. Default: true.
   *
   * @return false to deploy only {@link #beans()}, and the {@linkplain io.supervised.spi.RequiredBeans internal beans} of the listed
   *     beans of libraries
   */
  boolean discovery() default true;

  /**
   * Additional beans, such as test doubles and their producers. Default: none.
   *
   * @return the bean classes
   */
  Class<?>[] beans() default {};

  /**
   * Settings for all nodes. They override the application's configuration. Default: none.
   *
   * @return entries of the form {@code key=value}
   */
  String[] settings() default {};
}
