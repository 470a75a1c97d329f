package com.example.programs;

import java.io.IOException;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/** Stands for an external service that fails its first request for each id. */
final class Outage {

  private static final Set<String> FAILED = ConcurrentHashMap.newKeySet();

  private Outage() {}

  static void once(String id) throws IOException {
    if (FAILED.add(id)) {
      throw new IOException("The service is unavailable.");
    }
  }
}
