package com.example.shop;

import jakarta.enterprise.inject.se.SeContainer;
import jakarta.enterprise.inject.se.SeContainerInitializer;
import jakarta.ws.rs.SeBootstrap;
import java.io.InputStream;
import java.util.concurrent.ExecutionException;
import java.util.logging.LogManager;

/** Runs one node until Ctrl+C. An application server does not need this class. */
public final class Main {

  private Main() {}

  public static void main(String[] arguments) throws Exception {
    try (InputStream logging = Main.class.getResourceAsStream("logging.properties")) {
      LogManager.getLogManager().readConfiguration(logging);
    }
    try (SeContainer container = SeContainerInitializer.newInstance().initialize()) {
      SeBootstrap.Instance server = listen(Integer.getInteger("shop.port", 8080));
      System.out.println(
          "The order service listens on " + server.configuration().baseUri());
      Thread.currentThread().join();
    }
  }

  static SeBootstrap.Instance listen(int port) throws InterruptedException, ExecutionException {
    SeBootstrap.Configuration address =
        SeBootstrap.Configuration.builder().host("127.0.0.1").port(port).build();
    return SeBootstrap.start(new ShopApplication(), address)
        .toCompletableFuture()
        .get();
  }
}
