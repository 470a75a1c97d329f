package io.supervised.tck.build;

import static org.junit.platform.engine.discovery.DiscoverySelectors.selectMethod;

import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;
import org.junit.platform.launcher.core.LauncherDiscoveryRequestBuilder;
import org.junit.platform.launcher.core.LauncherFactory;

/** Tests that never end. Only {@link HangReportTest} runs them. */
class Hanging {

  public static void main(String[] arguments) {
    LauncherFactory.create()
        .execute(LauncherDiscoveryRequestBuilder.request()
            .selectors(selectMethod(Hanging.class, arguments[0]))
            .build());
  }

  @Test
  void interruptibly() throws Exception {
    new CompletableFuture<Void>().get();
  }

  @Test
  void uninterruptibly() {
    new CompletableFuture<Void>().join();
  }
}
