package io.supervised.tck.application.job.web;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.event.Event;
import jakarta.enterprise.event.Observes;
import jakarta.enterprise.event.TransactionPhase;
import jakarta.enterprise.inject.Instance;
import jakarta.inject.Inject;
import jakarta.transaction.Transactional;
import jakarta.transaction.Transactional.TxType;
import jakarta.transaction.UserTransaction;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;

/** Stands for a table on each node, because not every server of the test has a database. */
@ApplicationScoped
@SuppressWarnings("NullAway.Init") // injected
public class Books {

  /** What a transaction does. */
  public interface Work {
    void run() throws Exception;
  }

  /** One row. */
  public record Line(String job, String text) {}

  private final List<Line> lines = new CopyOnWriteArrayList<>();

  @Inject
  Event<Line> inserted;

  @Inject
  UserTransaction user;

  @Inject
  Instance<UserTransaction> users;

  /** Within a transaction, the line appears only if that commits. */
  public void insert(String job, String text) {
    inserted.fire(new Line(job, text));
  }

  /** The line appears at once. */
  public void note(String job, String text) {
    lines.add(new Line(job, text));
  }

  void committed(@Observes(during = TransactionPhase.AFTER_SUCCESS) Line line) {
    lines.add(line);
  }

  public List<String> linesOf(String job) {
    return lines.stream().filter(line -> line.job().equals(job)).map(Line::text).toList();
  }

  @Transactional
  public void required(Work work) throws Exception {
    work.run();
  }

  @Transactional(TxType.REQUIRES_NEW)
  public void requiresNew(Work work) throws Exception {
    work.run();
  }

  /** Commits even if the work has failed. */
  public void byUser(Work work, boolean throughInstance) throws Exception {
    UserTransaction transaction = throughInstance ? users.get() : user;
    transaction.begin();
    try {
      work.run();
    } finally {
      transaction.commit();
    }
  }
}
