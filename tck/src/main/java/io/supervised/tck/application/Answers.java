package io.supervised.tck.application;

import io.supervised.ChildInfo;
import io.supervised.ChildState;
import io.supervised.ClusterNode;
import io.supervised.Supervisor;
import io.supervised.tck.application.unit.SavingsOffice;
import io.supervised.tck.library.Stowaway;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.context.control.RequestContextController;
import jakarta.enterprise.inject.Instance;
import jakarta.inject.Inject;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Answers what a test asks of this node: a question is a word and perhaps a name, an answer is lines. */
@ApplicationScoped
public class Answers {

  @Inject
  Supervisor supervisor;

  @Inject
  Single single;

  @Inject
  Located located;

  @Inject
  Stowaway stowaway;

  @Inject
  Diary diary;

  @Inject
  Visit visit;

  @Inject
  Instance<RequestContextController> requests;

  @Inject
  Lookout lookout;

  @Inject
  Newsroom newsroom;

  @Inject
  TicketOffice office;

  @Inject
  Tracking tracking;

  @Inject
  SavingsOffice savings;

  @Inject
  Instance<ToleranceCommands> funds;

  @Inject
  Instance<WorkflowCommands> withdrawals;

  @Inject
  Instance<JobCommands> payouts;

  public String answer(String question) {
    int space = question.indexOf(' ');
    return space < 0
        ? ofNode(question)
        : ofChild(question.substring(0, space), question.substring(space + 1));
  }

  private String ofNode(String question) {
    return switch (question) {
      case "nodes" -> lines(supervisor.nodes().stream().map(ClusterNode::name));
      case "local" -> lines(supervisor.localChildren().stream());
      case "children" ->
        lines(supervisor.children().stream()
            .filter(child -> child.state() == ChildState.ACTIVE)
            .map(Answers::place));
      case "givenUp" ->
        lines(supervisor.children().stream()
            .filter(child -> child.state() == ChildState.GIVEN_UP)
            .map(ChildInfo::toString));
      case "unsettled" -> lines(Unsettled.of(supervisor).stream());
      case "heard" -> lines(diary.entries().stream());
      case "single" -> single.whereabouts();
      case "located" -> located.node();
      case "observersNaming" -> lookout.naming();
      case "stowaway" -> stowaway.whereabouts();
      default -> throw new IllegalArgumentException("no such question: " + question);
    };
  }

  private String ofChild(String question, String name) {
    return switch (question) {
      case "nodeFor" -> supervisor.nodeFor(name).map(ClusterNode::name).orElse("");
      case "entities" -> office.perform(name);
      case "tracking" -> tracking.perform(name);
      case "savings" -> savings.perform(name);
      case "funds" -> funds.get().perform(name);
      case "withdrawals" -> withdrawals.get().perform(name);
      case "payouts" -> payouts.get().perform(name);
      case "events" -> newsroom.perform(name);
      case "restart" -> restarted(name);
      case "move" -> moved(name);
      case "count" ->
        String.valueOf(supervisor.child(Counter.class, name).proxy().next());
      case "ask" -> supervisor.child(Numbered.class, name).call(Numbered::whereabouts);
      default -> inCall(question, name);
    };
  }

  private String restarted(String child) {
    supervisor.restartChild(child);
    return child;
  }

  private String moved(String childAndNode) {
    String[] names = childAndNode.split(" ", 2);
    supervisor.move(names[0], names[1]);
    return names[1];
  }

  private String inCall(String question, String node) {
    Surroundings there =
        supervisor.child(Surroundings.class, "surroundings@" + node).proxy();
    return switch (question) {
      case "classLoader" -> Boolean.toString(there.classLoader());
      case "request" -> Integer.toString(askInUsedRequest(there));
      case "thread" -> there.thread();
      case "naming" -> there.naming();
      case "transaction" -> there.payInTransaction() + "\n" + there.payWithoutTransaction();
      default -> throw new IllegalArgumentException("no such question: " + question);
    };
  }

  /** The child must not count the question that the caller's request has seen. */
  private int askInUsedRequest(Surroundings there) {
    RequestContextController request = requests.get();
    boolean activated = request.activate();
    try {
      visit.question();
      return there.request();
    } finally {
      if (activated) {
        request.deactivate();
      }
      requests.destroy(request);
    }
  }

  private static String place(ChildInfo child) {
    return child.name() + "=" + child.node().name();
  }

  private static String lines(Stream<String> lines) {
    return lines.collect(Collectors.joining("\n"));
  }
}
