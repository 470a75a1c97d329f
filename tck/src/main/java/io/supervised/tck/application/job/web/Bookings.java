package io.supervised.tck.application.job.web;

import io.supervised.job.JobContext;
import io.supervised.job.JobHandler;
import io.supervised.job.JobQueue;
import jakarta.enterprise.inject.Instance;
import jakarta.inject.Inject;
import java.util.concurrent.Semaphore;

/** Books one line before its cancellation, one across it and one after it, in the form of transaction that its input names. */
@JobQueue(maxAttempts = 1)
@SuppressWarnings("NullAway.Init") // injected
public class Bookings implements JobHandler<String, String> {

  @Inject
  Books books;

  /** These are no beans on Quarkus. */
  @Inject
  Instance<Accountant> accountant;

  @Inject
  Instance<Auditor> auditor;

  @Override
  public String run(String form, JobContext job) throws Exception {
    book(form, () -> books.insert(form, "before"));
    expectFailure(form, () -> {
      books.insert(form, "across");
      books.note(form, "waiting");
      new Semaphore(0).acquire();
    });
    expectFailure(form, () -> books.insert(form, "after"));
    books.note(form, "ended");
    return "discarded";
  }

  private void expectFailure(String form, Books.Work work) {
    try {
      book(form, work);
    } catch (Exception refused) {
      books.note(form, "failed");
    }
  }

  private void book(String form, Books.Work work) throws Exception {
    switch (form) {
      case "required" -> books.required(work);
      case "new" -> books.requiresNew(work);
      case "user", "instance" -> books.byUser(work, form.equals("instance"));
      case "container" -> accountant.get().book(work);
      case "bean", "context" -> auditor.get().book(work, form.equals("context"));
      default -> throw new IllegalArgumentException("no such form: " + form);
    }
  }
}
