package io.supervised.cdi.transaction;

import io.supervised.Entities;
import io.supervised.Keep;
import io.supervised.SupervisedEntity;
import io.supervised.cdi.Application;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;

/** Fails the checks of a unit's first attempts, after which its lookups lock the entities that exist. */
final class FailedChecks {

  private static final int FAILURES_BEFORE_LOCKS = 2;

  /** The application needs this bean. */
  @SupervisedEntity
  static class Decoy {
    @Keep
    int changes;

    void change() {
      changes++;
    }
  }

  private FailedChecks() {}

  /** Returns the code for a unit on that node, in which the body follows the failed attempts. */
  static Runnable before(Application node, Runnable body) {
    Entities<Decoy> decoys = node.supervisor().entities(Decoy.class);
    String unit = UUID.randomUUID().toString();
    return () -> {
      for (int attempt = 0; attempt < FAILURES_BEFORE_LOCKS; attempt++) {
        String id = unit + attempt;
        if (decoys.ifExists(id).isEmpty()) {
          CompletableFuture.runAsync(
                  () -> decoys.get(id).change(), task -> new Thread(task).start())
              .join();
          return;
        }
      }
      body.run();
    };
  }
}
