package io.supervised.engine.admin.cli;

import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/** The commands that change one reminder or outgoing message. */
abstract class DeliveryCommand extends Subcommand {

  @Parameters(index = "0", description = "The child that set the reminder or sent the message.")
  String child = "";

  @Parameters(index = "1", description = "The id that 'deliveries' shows.")
  String id = "";

  final int post(String action) {
    return print(client()
        .waiting(AdminClient.CHILD_TIMEOUT)
        .post(Target.of("api", "children", child, action).with("id", id)));
  }

  @Command(name = "retry", description = "Retry a failed reminder or message now.")
  static final class Retry extends DeliveryCommand {

    @Override
    public Integer call() {
      return post("retry");
    }
  }

  @Command(name = "discard", description = "Delete a reminder or message permanently.")
  static final class Discard extends DeliveryCommand {

    @Override
    public Integer call() {
      return post("discard");
    }
  }
}
