package com.example.programs;

import static org.assertj.core.api.Assertions.assertThat;

import io.opentelemetry.api.OpenTelemetry;
import io.opentelemetry.api.metrics.Meter;
import io.smallrye.config.PropertiesConfigSource;
import io.smallrye.config.SmallRyeConfigBuilder;
import io.smallrye.config.inject.ConfigExtension;
import io.smallrye.faulttolerance.FaultToleranceExtension;
import io.supervised.cdi.SupervisedExtension;
import io.supervised.engine.testing.TestPorts;
import io.supervised.launcher.TimeFactor;
import jakarta.enterprise.inject.Produces;
import jakarta.enterprise.inject.se.SeContainer;
import jakarta.enterprise.inject.se.SeContainerInitializer;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.logging.Handler;
import java.util.logging.Level;
import java.util.logging.LogRecord;
import java.util.logging.Logger;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.eclipse.microprofile.config.Config;
import org.eclipse.microprofile.config.ConfigProvider;
import org.eclipse.microprofile.config.spi.ConfigProviderResolver;
import org.junit.jupiter.api.extension.AfterAllCallback;
import org.junit.jupiter.api.extension.AfterEachCallback;
import org.junit.jupiter.api.extension.BeforeAllCallback;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.ParameterContext;
import org.junit.jupiter.api.extension.ParameterResolver;

/**
 * Runs one strict node for a test class, with its annotated nested classes as beans. It passes beans to the parameters
 * of the tests, and fails a test for which the node reports unsafe code.
 */
final class Deployment
    implements BeforeAllCallback, AfterEachCallback, AfterAllCallback, ParameterResolver {

  /** The node of this class is not strict, and may warn once for each program. */
  @Retention(RetentionPolicy.RUNTIME)
  @Target(ElementType.TYPE)
  @interface MayWarn {}

  static final Duration PATIENCE = TimeFactor.seconds(30);

  private static final Logger LOG = Logger.getLogger("io.supervised");

  private final Reports reports = new Reports();
  private final ClassLoader original = Thread.currentThread().getContextClassLoader();
  private boolean strict;
  private Config config;
  private SeContainer container;

  /** SmallRye Fault Tolerance needs a meter if OpenTelemetry is on the class path. */
  static class Metering {
    @Produces
    Meter meter() {
      return OpenTelemetry.noop().getMeter("none");
    }
  }

  /** Collects the warnings of unsafe code, one of which accompanies each such problem. */
  private static final class Reports extends Handler {
    /** SUPV08617 concerns code that is often right, and is no such problem. */
    private static final Pattern UNSAFE = Pattern.compile("SUPV(00108|0825|086(?!17))\\d*:");

    final List<String> messages = new CopyOnWriteArrayList<>();

    @Override
    public void publish(LogRecord entry) {
      if (entry.getLevel().intValue() >= Level.WARNING.intValue()
          && UNSAFE.matcher(String.valueOf(entry.getMessage())).find()) {
        messages.add(entry.getMessage());
      }
    }

    @Override
    public void flush() {}

    @Override
    public void close() {}
  }

  @Override
  public void beforeAll(ExtensionContext context) {
    Class<?> programs = context.getRequiredTestClass();
    strict = !programs.isAnnotationPresent(MayWarn.class);
    LOG.addHandler(reports);
    configure();
    container = SeContainerInitializer.newInstance()
        .disableDiscovery()
        .addExtensions(
            new SupervisedExtension(), new ConfigExtension(), new FaultToleranceExtension())
        .addBeanClasses(Account.class, Programs.Rival.class, Metering.class)
        .addBeanClasses(Stream.of(programs.getDeclaredClasses())
            .filter(type -> !type.isInterface() && type.getAnnotations().length > 0)
            .toArray(Class<?>[]::new))
        .initialize();
    assertThat(reports.messages).as("reports of the deployment").isEmpty();
  }

  /** A configuration belongs to a class loader, so a new loader hides it from other tests. */
  private void configure() {
    ConfigProvider.getConfig(); // Threads that have the original loader need one too.
    Map<String, String> settings = Map.of(
        "supervised.cluster.name",
        "programs",
        "supervised.transport.port",
        String.valueOf(TestPorts.draw()),
        "supervised.transport.port-range",
        String.valueOf(TestPorts.NODES),
        "supervised.node.start-timeout",
        TimeFactor.minutes(2).toString(),
        "supervised.lease.duration",
        TimeFactor.seconds(10).toString(),
        "supervised.call.deadline",
        PATIENCE.toString(),
        "supervised.segments",
        "4",
        "supervised.store.type",
        "memory",
        "supervised.transport.insecure",
        "true",
        "supervised.strict",
        String.valueOf(strict));
    config = new SmallRyeConfigBuilder()
        .withSources(new PropertiesConfigSource(settings, "programs", 400))
        .build();
    ClassLoader loader = new ClassLoader(original) {};
    ConfigProviderResolver.instance().registerConfig(config, loader);
    Thread.currentThread().setContextClassLoader(loader);
  }

  @Override
  public boolean supportsParameter(ParameterContext parameter, ExtensionContext context) {
    return container.select(parameter.getParameter().getType()).isResolvable();
  }

  @Override
  public Object resolveParameter(ParameterContext parameter, ExtensionContext context) {
    return container.select(parameter.getParameter().getType()).get();
  }

  @Override
  public void afterEach(ExtensionContext context) {
    List<String> reported = List.copyOf(reports.messages);
    reports.messages.removeAll(reported);
    assertThat(reported).as("reports of unsafe code").hasSizeLessThanOrEqualTo(strict ? 0 : 1);
  }

  @Override
  public void afterAll(ExtensionContext context) {
    try {
      if (container != null) {
        container.close();
      }
    } finally {
      LOG.removeHandler(reports);
      Thread.currentThread().setContextClassLoader(original);
      if (config != null) {
        ConfigProviderResolver.instance().releaseConfig(config);
      }
    }
  }
}
