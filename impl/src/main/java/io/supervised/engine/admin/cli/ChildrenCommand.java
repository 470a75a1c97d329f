package io.supervised.engine.admin.cli;

import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

@Command(name = "children", description = "List children.")
final class ChildrenCommand extends ReportCommand {

  @Option(names = "--name", description = "Only names that contain this text.")
  @Nullable
  String name;

  @Option(names = "--node", description = "Only children on this node.")
  @Nullable
  String node;

  @Option(names = "--bean", description = "Only children of this bean.")
  @Nullable
  String bean;

  @Option(
      names = "--state",
      description = "Only children in this state, such as ACTIVE or PASSIVATED.")
  @Nullable
  String state;

  @Option(names = "--limit", description = "Page size. Default: 100.")
  @Nullable
  String limit;

  @Option(names = "--from", description = "The value of 'next' on the previous page.")
  @Nullable
  String from;

  @Override
  int report() {
    return print(client()
        .get(Target.of("api", "children")
            .with("name", name)
            .with("node", node)
            .with("bean", bean)
            .with("state", state)
            .with("limit", limit)
            .with("from", from)));
  }
}
