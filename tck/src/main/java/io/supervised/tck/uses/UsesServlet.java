package io.supervised.tck.uses;

import io.supervised.Supervisor;
import io.supervised.job.JobStatus;
import io.supervised.job.Jobs;
import io.supervised.lock.FencedLocks;
import io.supervised.lock.Hold;
import jakarta.inject.Inject;
import jakarta.servlet.annotation.WebServlet;
import jakarta.servlet.http.HttpServlet;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import java.io.IOException;
import java.time.Duration;

/** Does with the beans of this package and a lock what the path says, and answers what came of it. */
@WebServlet("/uses/*")
public class UsesServlet extends HttpServlet {

  /** How many jobs are submitted together. */
  public static final int JOBS = 40;

  private static final long serialVersionUID = 1L;

  @Inject
  transient Supervisor supervisor;

  @Inject
  transient Jobs jobs;

  @Inject
  transient Endpoint endpoint;

  @Inject
  transient FencedLocks locks;

  @Override
  protected void doGet(HttpServletRequest request, HttpServletResponse response)
      throws IOException {
    response.setContentType("text/plain");
    try {
      response.getWriter().print(answer(request.getPathInfo()));
    } catch (IllegalStateException refused) {
      response.getWriter().print(refused.getMessage());
    }
  }

  private Object answer(String path) {
    return switch (path) {
      case "/order/pay" -> done(order()::pay);
      case "/order/send" -> done(order()::send);
      case "/session/fill" -> done(() -> session().put("cart", "tea"));
      case "/session/cart" -> session().get("cart").orElse("empty");
      case "/price/loaded" -> supervisor.child(Price.class, "price-tea").proxy().loaded();
      case "/lock/acquire" -> acquireLock();
      case "/jobs/submit" -> done(this::submit);
      case "/jobs/done" -> jobs.of(Squares.class).count(JobStatus.SUCCEEDED);
      case "/endpoint/address" -> endpoint.address();
      default -> throw new IllegalArgumentException("no such use: " + path);
    };
  }

  private Order order() {
    return supervisor.child(Order.class, "order-7").proxy();
  }

  private Session session() {
    return supervisor.child(Session.class, "session-ada").proxy();
  }

  /** The fence, or 0 if another owner holds the lock. */
  private long acquireLock() {
    try {
      return locks.tryLock("stock", Duration.ZERO).map(Hold::fence).orElse(0L);
    } catch (InterruptedException stop) {
      Thread.currentThread().interrupt();
      throw new IllegalStateException(stop);
    }
  }

  private void submit() {
    for (int number = 0; number < JOBS; number++) {
      jobs.of(Squares.class).submit("job-" + number, number);
    }
  }

  private static String done(Runnable use) {
    use.run();
    return "done";
  }
}
