package io.supervised.tck.modules.library;

import io.supervised.ChildContext;
import io.supervised.Every;
import io.supervised.Receive;
import io.supervised.tck.lifetime.Logbook;
import jakarta.annotation.PostConstruct;
import jakarta.annotation.PreDestroy;
import jakarta.inject.Inject;
import java.time.Duration;
import org.eclipse.microprofile.config.inject.ConfigProperty;

/** A child that records each kind of its work, and whether that has run in the expected module. */
@SuppressWarnings("NullAway.Init") // injected
public abstract class Resident {

  private final String name;
  private final String module;
  private transient boolean ticked;

  @Inject
  ChildContext self;

  @Inject
  @ConfigProperty(name = "module", defaultValue = "none")
  String configured;

  protected Resident(String name, String module) {
    this.name = name;
    this.module = module;
  }

  /** Throws unless the injected resources are those of the module. */
  protected void checkResources(String expected) {}

  protected void record(String step) {
    Logbook.record(name + ": " + step, () -> {
      ModuleNames.requireSetting(module, configured);
      checkResources(module);
      return ModuleNames.requireThreadIn(module);
    });
  }

  @PostConstruct
  protected void start() {
    record("start");
  }

  public String call() {
    record("call");
    self.remind("alarm", Duration.ZERO, "ring");
    return self.node().name();
  }

  @Receive
  public void ring(String message) {
    record("reminder");
  }

  @Every("200ms")
  public void tick() {
    if (!ticked) {
      ticked = true;
      record("timer");
    }
  }

  @PreDestroy
  protected void stop() {
    record("stop");
  }
}
