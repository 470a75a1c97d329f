package io.supervised.engine.cluster.tls;

import java.time.Clock;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/** Secrets that all tests of a JVM share, because the derivation of a key takes seconds without the C2 compiler. */
public final class TestSecrets {

  private static final Map<String, SharedSecret> BY_TEXT = new ConcurrentHashMap<>();

  public static final SharedSecret USUAL = of("known-to-the-nodes-alone");

  private TestSecrets() {}

  public static SharedSecret of(String text) {
    return BY_TEXT.computeIfAbsent(text, key -> SharedSecret.of(key, "shop", Clock.systemUTC()));
  }
}
