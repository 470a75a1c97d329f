package io.supervised.junit;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.extension.AfterEachCallback;
import org.junit.jupiter.api.extension.BeforeEachCallback;
import org.junit.jupiter.api.extension.ExtensionConfigurationException;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.ExtensionContext.Namespace;
import org.junit.jupiter.api.extension.ParameterContext;
import org.junit.jupiter.api.extension.ParameterResolver;
import org.junit.platform.commons.support.AnnotationSupport;

/** Starts a cluster before each test, and stops it afterwards. */
final class ClusterExtension implements BeforeEachCallback, AfterEachCallback, ParameterResolver {

  private static final Namespace OURS = Namespace.create(ClusterExtension.class);
  private static final int MOST_NODES = 20;

  @Override
  public void beforeEach(ExtensionContext context) {
    SupervisedCluster wanted = wanted(context.getRequiredTestClass());
    if (wanted.nodes() < 1 || wanted.nodes() > MOST_NODES) {
      throw new ExtensionConfigurationException("@SupervisedCluster(nodes = " + wanted.nodes()
          + "): give a number from 1 to " + MOST_NODES);
    }
    TestCluster cluster =
        new TestCluster(wanted.discovery(), List.of(wanted.beans()), settings(wanted));
    context.getStore(OURS).put(TestCluster.class, cluster); // closed even if the start fails
    for (int node = 0; node < wanted.nodes(); node++) {
      cluster.start().requireSupervisedBeans();
    }
    cluster.settle();
  }

  /** A nested class uses the annotation of its enclosing class, unless it has its own. */
  private static SupervisedCluster wanted(Class<?> test) {
    return AnnotationSupport.findAnnotation(test, SupervisedCluster.class)
        .orElseGet(() -> wanted(test.getEnclosingClass()));
  }

  private static Map<String, String> settings(SupervisedCluster wanted) {
    Map<String, String> settings = new LinkedHashMap<>();
    for (String each : wanted.settings()) {
      int equals = each.indexOf('=');
      if (equals < 1) {
        throw new ExtensionConfigurationException(
            "@SupervisedCluster(settings = \"" + each + "\"): write key=value");
      }
      settings.put(each.substring(0, equals).strip(), each.substring(equals + 1).strip());
    }
    return settings;
  }

  @Override
  public void afterEach(ExtensionContext context) {
    TestCluster cluster = context.getStore(OURS).remove(TestCluster.class, TestCluster.class);
    if (cluster != null) {
      cluster.close();
    }
  }

  @Override
  public boolean supportsParameter(ParameterContext parameter, ExtensionContext context) {
    return parameter.getParameter().getType() == TestCluster.class;
  }

  @Override
  public Object resolveParameter(ParameterContext parameter, ExtensionContext context) {
    TestCluster cluster = context.getStore(OURS).get(TestCluster.class, TestCluster.class);
    if (cluster == null) {
      throw new ExtensionConfigurationException(
          "There is a cluster for each test, so only test methods and those"
              + " before and after each of them can have a TestCluster");
    }
    return cluster;
  }
}
