package io.supervised.tck.work;

import io.supervised.Supervisor;
import jakarta.inject.Inject;
import jakarta.servlet.annotation.WebServlet;
import jakarta.servlet.http.HttpServlet;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import java.io.IOException;
import java.time.Duration;

/** Answers {@code members}, and {@code owner}, {@code submit} and {@code outcome} for the child that the query names. */
@WebServlet("/work/*")
public class WorkServlet extends HttpServlet {

  /** Enough children of each bean for both nodes to have some. */
  public static final int INSTANCES = 4;

  private static final long serialVersionUID = 1L;

  /** A submission is not idempotent, so the test cannot repeat one that has timed out. */
  private static final Duration DEADLINE = Duration.ofMinutes(1);

  @Inject
  transient Supervisor supervisor;

  @Override
  protected void doGet(HttpServletRequest request, HttpServletResponse response)
      throws IOException {
    String child = request.getQueryString();
    switch (request.getPathInfo()) {
      case "/members" -> response.getWriter().print(supervisor.nodes().size());
      case "/owner" ->
        response.getWriter().print(supervisor.nodeFor(child).orElseThrow().name());
      case "/submit" -> export(child).submit();
      case "/outcome" -> response.getWriter().print(export(child).outcome());
      default -> response.sendError(HttpServletResponse.SC_NOT_FOUND);
    }
  }

  private Export export(String child) {
    return supervisor.child(Export.class, child).within(DEADLINE).proxy();
  }
}
