package io.supervised.examples.quickstart;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;

/** The running node processes. None outlives the launcher. */
final class Nodes implements AutoCloseable {

  /** Includes the startup time, because a node responds only after it has started. */
  private static final Duration ANSWER_LIMIT = NodeCommand.START_LIMIT.plusSeconds(30);

  private final NodeCommand command;
  private final Ledger ledger;
  private final List<NodeProcess> living = new CopyOnWriteArrayList<>();

  Nodes(NodeCommand command, Ledger ledger) {
    this.command = command;
    this.ledger = ledger;
  }

  void start(String... names) throws IOException {
    for (String name : names) {
      living.add(NodeProcess.start(name, command, ledger));
    }
  }

  NodeProcess node(String name) {
    return living.stream().filter(node -> node.name().equals(name)).findFirst().orElseThrow();
  }

  int count() {
    return living.size();
  }

  Path logs() {
    return command.settings().logs().folder();
  }

  /** Asks each node for its children. */
  Placement placement() throws Failure, InterruptedException {
    Map<String, Status> statuses = new LinkedHashMap<>();
    for (NodeProcess node : living) {
      statuses.put(node.name(), node.status(ANSWER_LIMIT));
    }
    return new Placement(statuses);
  }

  /** Returns the first warning or error of each node. */
  List<String> troubles() {
    List<String> troubles = new ArrayList<>();
    living.forEach(node ->
        node.trouble().ifPresent(line -> troubles.add("log of " + node.name() + ": " + line)));
    return troubles;
  }

  /** Kills a node without warning; returns the moment, by the shared clock. */
  long kill(String name) {
    NodeProcess victim = node(name);
    long now = ledger.note(Event.Kind.KILLED, name);
    victim.kill();
    living.remove(victim);
    return now;
  }

  void killAll() {
    living.forEach(node -> kill(node.name()));
  }

  /** Shuts down all nodes gracefully, and returns the names of those that had to be killed. */
  List<String> end() throws InterruptedException {
    living.forEach(NodeProcess::askToEnd);
    List<String> late = new ArrayList<>();
    for (NodeProcess node : living) {
      if (!node.awaitEnd()) {
        late.add(node.name());
      }
    }
    living.clear();
    return late;
  }

  @Override
  public void close() {
    living.forEach(NodeProcess::kill);
  }
}
