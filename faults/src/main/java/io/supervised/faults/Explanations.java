package io.supervised.faults;

import io.supervised.engine.admin.AdminCommand;
import io.supervised.faults.check.downtime.Interruption;
import io.supervised.faults.check.downtime.Interruptions;
import io.supervised.faults.network.Network;
import io.supervised.faults.schedule.FaultKind;
import io.supervised.launcher.Launcher;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;

/**
 * Whether operators can find out what happened: for each fault that kept a child from running, a living node is asked why the child did not
 * run then.
 *
 * @param named how many answers name the fault
 * @param missed the other answers, with what was asked
 * @param forgotten how many faults nobody is asked for, since all are dead who knew of them
 * @param harmless how many faults interrupted no child
 */
record Explanations(int named, List<String> missed, int forgotten, int harmless) {

  static final Explanations NONE = new Explanations(0, List.of(), 0, 0);

  Explanations {
    missed = List.copyOf(missed);
  }

  /** Asks the nodes in turns, each on its own host. */
  static Explanations ask(Interruptions faults, ClusterOptions options, Network network) {
    List<String> missed = new ArrayList<>();
    int turn = 0;
    for (Interruption fault : faults.longest()) {
      int node = 1 + turn++ % options.nodes();
      int port = options.adminPort() + (network.canCut() ? 0 : node - 1);
      String answer = answer(fault, network.prefix(node), port);
      if (!names(answer, fault, options.trustsRefusals(network.canCut()))) {
        missed.add(fault + ", asked " + NodeCommand.name(node) + ": " + answer);
      }
    }
    return new Explanations(turn - missed.size(), missed, faults.forgotten(), faults.harmless());
  }

  /** What the command line says of that moment. */
  private static String answer(Interruption fault, List<String> host, int port) {
    Launcher.Result asked = Launcher.quickJvm(
            AdminCommand.class,
            "explain",
            fault.child(),
            "--at=" + fault.at(),
            "--url=http://127.0.0.1:" + port)
        .behind(host)
        .run();
    String said = asked.output();
    return asked.exitCode() == 0
        ? said.lines().filter(line -> line.startsWith("then ")).findFirst().orElse(said)
        : said;
  }

  /** Whether an answer names what the table in {@code docs/internals/testing.md} asks for. */
  static boolean names(String answer, Interruption fault, boolean trustsRefusals) {
    if (fault.deserted()) {
      return answer.contains("first event") && answer.contains("node up");
    }
    String what = switch (FaultKind.of(fault.fault())) {
      case KILL, KILL_PAIR, KILL_COORDINATOR, KILL_ALL ->
        trustsRefusals ? "has died" : "(has died|was left out)";
      case RESTART -> "(leaves|has left)";
      case PAUSE, STUTTER, TAKEN_CORE, BUSY_DISK -> "stood still";
      default -> "(lost the quorum|was left out)";
    };
    return Pattern.compile("node " + fault.node() + " " + what).matcher(answer).find();
  }

  Explanations plus(Explanations other) {
    List<String> all = new ArrayList<>(missed);
    all.addAll(other.missed);
    return new Explanations(
        named + other.named, all, forgotten + other.forgotten, harmless + other.harmless);
  }

  /** The numbers, and the answers that name no fault. */
  String details() {
    return missed.isEmpty() ? toString() : this + "; not these:\n  " + String.join("\n  ", missed);
  }

  @Override
  public String toString() {
    return String.format(
        "explain names %d of %d faults that interrupted children; %d are known to no living node, %d interrupted none",
        named, named + missed.size(), forgotten, harmless);
  }
}
