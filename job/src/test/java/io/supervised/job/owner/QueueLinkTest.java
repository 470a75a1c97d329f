package io.supervised.job.owner;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.supervised.ClusterNode;
import io.supervised.Entities;
import io.supervised.OutcomeUnknownException;
import io.supervised.StateUnavailableException;
import io.supervised.Supervisor;
import io.supervised.job.core.Answer;
import io.supervised.job.core.Exchange;
import io.supervised.job.core.Reply;
import io.supervised.job.core.Request;
import io.supervised.job.core.Subject;
import io.supervised.spi.LibraryNode;
import java.lang.reflect.Proxy;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** The requests of exchanges that fail. The owner answers once it has thrown all its failures. */
class QueueLinkTest {

  private static final Request READ = new Request.Look(Subject.job("a"), false);
  private static final Request CHANGE =
      new Request.Command(Subject.job("a"), Request.Action.CANCEL, "id");

  private final Queue<RuntimeException> failures = new ConcurrentLinkedQueue<>();

  private final QueueOwner owner = new QueueOwner() {
    @Override
    Reply exchange(Exchange exchange) {
      RuntimeException failure = failures.poll();
      if (failure != null) {
        throw failure;
      }
      List<Answer> answers = Collections.nCopies(exchange.requests().size(), Answer.Plain.UNKNOWN);
      return new Reply(0, answers, List.of(), null);
    }
  };

  private final QueueLink link = new QueueLink(
      returning(
          Supervisor.class,
          Map.of(
              "localNode", new ClusterNode("node", UUID.randomUUID()),
              "libraryNode", returning(LibraryNode.class, Map.of("maxStateSize", 1 << 20)),
              "entities", returning(Entities.class, Map.of("get", owner)))),
      "queue");

  private static <T> T returning(Class<T> type, Map<String, Object> results) {
    return type.cast(Proxy.newProxyInstance(
        type.getClassLoader(),
        new Class<?>[] {type},
        (_, method, _) -> results.get(method.getName())));
  }

  private CompletableFuture<Answer> send(Request request, RuntimeException... thrown) {
    failures.addAll(List.of(thrown));
    CompletableFuture<Answer> answer = link.enqueue(List.of(request)).getFirst().answer;
    link.start();
    return answer;
  }

  @AfterEach
  void close() {
    link.close();
  }

  @Test
  void a_read_is_repeated_after_a_lost_reply() {
    assertThat(send(READ, new OutcomeUnknownException("lost")).join())
        .isEqualTo(Answer.Plain.UNKNOWN);
  }

  @Test
  void a_read_gets_a_refusal_even_after_a_lost_reply() {
    RuntimeException stopped = new StateUnavailableException("a page is lost");

    assertThatThrownBy(send(READ, new OutcomeUnknownException("lost"), stopped)::join)
        .cause()
        .isSameAs(stopped);
  }

  @Test
  void a_change_is_repeated_after_a_lost_reply_because_a_refusal_would_deny_its_effect() {
    RuntimeException stopped = new StateUnavailableException("a page is lost");

    assertThat(send(CHANGE, new OutcomeUnknownException("lost"), stopped).join())
        .isEqualTo(Answer.Plain.UNKNOWN);
  }
}
