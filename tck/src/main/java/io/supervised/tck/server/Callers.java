package io.supervised.tck.server;

import io.supervised.tck.Eventually;
import io.supervised.tck.application.web.Clerk;
import io.supervised.tck.application.web.bank.Teller;
import io.supervised.tck.server.Caller.Question;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;

/** Call children through one node until they are closed, one caller for each kind: numbered ones, and those that need session beans or a database if the server has that. */
final class Callers implements AutoCloseable {

  private final List<Caller> callers = new ArrayList<>();

  Callers(ServerNode node, Server server) {
    callers.add(new Caller(
        node,
        Eventually.allNumbered().stream()
            .map(child -> new Question("tck/answer?q=ask+" + child, child + "@.+"))
            .toList()));
    if (!server.limits().containsKey(Check.EJB)) {
      callers.add(new Caller(
          node,
          IntStream.range(0, Clerk.CHILDREN)
              .mapToObj(i -> new Question("tck/answer?q=greet+clerk-" + i, "Hello clerk-" + i))
              .toList()));
    }
    if (!server.limits().containsKey(Check.DATABASE)) {
      callers.add(new Caller(
          node,
          IntStream.range(0, Teller.CHILDREN)
              .mapToObj(i -> new Question("tck/bank?q=deposit+teller-" + i, "[1-9][0-9]*"))
              .toList()));
    }
  }

  /** Returns when each child has been called once more. */
  void awaitCalls() {
    callers.forEach(Caller::awaitCalls);
  }

  void idle(boolean value) {
    callers.forEach(caller -> caller.idle(value));
  }

  long calls() {
    return callers.stream().mapToLong(Caller::calls).sum();
  }

  List<String> failures() {
    return callers.stream().flatMap(caller -> caller.failures().stream()).toList();
  }

  @Override
  public void close() {
    callers.forEach(Caller::close);
  }
}
