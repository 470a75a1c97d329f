package io.supervised.faults.scale;

import io.supervised.Child;
import io.supervised.Supervisor;
import io.supervised.faults.check.downtime.Distribution;
import java.util.Arrays;
import java.util.Queue;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.Semaphore;
import java.util.function.IntFunction;
import java.util.stream.IntStream;

/** Writes or verifies one version of many documents. Each method returns the latencies of its calls, or throws the first failure. */
record DocumentCalls(Supervisor supervisor, int version, int inFlight) {

  Distribution write(IntStream numbers) {
    return call(
        numbers, number -> document(number).callAsync(child -> child.write(number, version)));
  }

  /** Writes only the documents of this node, which saves a network round trip for each. */
  Distribution writeLocal(IntStream numbers) {
    return write(numbers.filter(number -> supervisor.isMine(name(number))));
  }

  Distribution verify(IntStream numbers) {
    return call(
        numbers,
        number -> document(number).callAsync(Document::read).thenAccept(content -> {
          if (!Arrays.equals(content, Document.content(number, version))) {
            throw new IllegalStateException(
                name(number) + " has " + content.length + " bytes that are not version " + version);
          }
        }));
  }

  private Distribution call(IntStream numbers, IntFunction<CompletionStage<?>> call) {
    Semaphore permits = new Semaphore(inFlight);
    Queue<Long> latencies = new ConcurrentLinkedQueue<>();
    Queue<Throwable> failures = new ConcurrentLinkedQueue<>();
    numbers.takeWhile(number -> failures.isEmpty()).forEach(number -> {
      permits.acquireUninterruptibly();
      long begun = System.nanoTime();
      var _ = call.apply(number).whenComplete((result, failure) -> {
        latencies.add(System.nanoTime() - begun);
        if (failure != null) {
          failures.add(failure);
        }
        permits.release();
      });
    });
    permits.acquireUninterruptibly(inFlight);
    if (!failures.isEmpty()) {
      throw new IllegalStateException(failures.remove());
    }
    return Distribution.of(latencies);
  }

  private Child<Document> document(int number) {
    return supervisor.child(Document.class, name(number));
  }

  private static String name(int number) {
    return "document-" + number;
  }
}
