package io.supervised.tck.cargo;

import io.supervised.Supervisor;
import io.supervised.job.Jobs;
import io.supervised.workflow.Workflows;
import jakarta.inject.Inject;
import jakarta.servlet.annotation.WebServlet;
import jakarta.servlet.http.HttpServlet;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import java.io.IOException;
import java.time.Duration;
import java.util.concurrent.CompletionStage;

/** Carries out a test's commands on the cargo or the job that the query names. */
@WebServlet("/cargo/*")
public class CargoServlet extends HttpServlet {

  private static final long serialVersionUID = 1L;
  private static final Duration PATIENCE = Duration.ofMinutes(1);

  @Inject
  transient Supervisor supervisor;

  @Inject
  transient Jobs jobs;

  @Inject
  transient Workflows workflows;

  @Inject
  transient Harbour harbour;

  @Override
  protected void doGet(HttpServletRequest request, HttpServletResponse response)
      throws IOException {
    response.getWriter().print(answer(request.getPathInfo(), request.getParameter("id")));
  }

  private Object answer(String command, String id) {
    return switch (command) {
      case "/members" -> supervisor.nodes().size();
      case "/commit" -> harbour.book(id, true);
      case "/roll-back" -> harbour.book(id, false);
      case "/ship", "/ship-in-vain" -> {
        harbour.ship(id, command.equals("/ship"));
        yield "done";
      }
      case "/submit" -> {
        long begun = Harbour.micros();
        jobs.of(Inspection.class).submit(id, id);
        yield begun;
      }
      case "/job" -> outcome(jobs.of(Inspection.class).job(id).result(PATIENCE));
      case "/receipt" -> outcome(jobs.of(Shipper.Receipt.class).job(id).result(PATIENCE));
      case "/clear" -> outcome(jobs.of(Clearance.class).submit(id, id).result(PATIENCE));
      case "/clear-in-session-bean" ->
        outcome(jobs.of(StatelessClearance.class).submit(id, id).result(PATIENCE));
      case "/run" -> outcome(workflows.of(Voyage.class, id).result(PATIENCE));
      default -> throw new IllegalArgumentException("no such command: " + command);
    };
  }

  private static String outcome(CompletionStage<?> result) {
    return result
        .handle((value, failure) -> String.valueOf(failure == null ? value : failure.getCause()))
        .toCompletableFuture()
        .join();
  }
}
