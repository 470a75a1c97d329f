package com.example.programs;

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
import java.time.Duration;
import java.util.Map;
import java.util.stream.Stream;
import org.eclipse.microprofile.config.Config;
import org.eclipse.microprofile.config.ConfigProvider;
import org.eclipse.microprofile.config.spi.ConfigProviderResolver;
import org.junit.jupiter.api.extension.AfterAllCallback;
import org.junit.jupiter.api.extension.BeforeAllCallback;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.ParameterContext;
import org.junit.jupiter.api.extension.ParameterResolver;

/**
 * Runs one node for a test class, with its annotated nested classes as beans. It passes beans to the parameters
 * of the tests.
 */
final class Deployment implements BeforeAllCallback, AfterAllCallback, ParameterResolver {

  static final Duration PATIENCE = TimeFactor.seconds(30);

  private final ClassLoader original = Thread.currentThread().getContextClassLoader();

  private Config config;
  private SeContainer container;

  /** SmallRye Fault Tolerance needs a meter if OpenTelemetry is on the class path. */
  static class Metering {
    @Produces
    Meter meter() {
      return OpenTelemetry.noop().getMeter("none");
    }
  }

  @Override
  public void beforeAll(ExtensionContext context) {
    Class<?> programs = context.getRequiredTestClass();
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
        "true");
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
  public void afterAll(ExtensionContext context) {
    try {
      if (container != null) {
        container.close();
      }
    } finally {

      Thread.currentThread().setContextClassLoader(original);
      if (config != null) {
        ConfigProviderResolver.instance().releaseConfig(config);
      }
    }
  }
}
