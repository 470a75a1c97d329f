package io.supervised.tck.shop.stopping;

import static java.util.stream.Collectors.joining;

import io.supervised.Entities;
import io.supervised.Supervisor;
import jakarta.inject.Inject;
import jakarta.servlet.annotation.WebServlet;
import jakarta.servlet.http.HttpServlet;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import java.io.IOException;
import java.time.Duration;
import java.util.stream.LongStream;

/** Adds the query's number to the {@link Tally} and to several {@link Buffered} entities, and answers with their distinct counts. */
@WebServlet("/count")
public class CountServlet extends HttpServlet {

  private static final long serialVersionUID = 1L;

  /** Enough for both nodes to have some. */
  private static final int ENTITIES = 8;

  /** The calls are not idempotent, so the test cannot repeat one that has timed out. */
  private static final Duration DEADLINE = Duration.ofMinutes(1);

  @Inject
  transient Supervisor supervisor;

  @Inject
  transient Entities<Buffered> entities;

  @Override
  protected void doGet(HttpServletRequest request, HttpServletResponse response)
      throws IOException {
    int amount = Integer.parseInt(request.getQueryString());
    long tally = supervisor.child(Tally.class, "tally").within(DEADLINE).proxy().add(amount);
    LongStream buffered = LongStream.range(0, ENTITIES)
        .map(id -> entities.child(id).within(DEADLINE).proxy().add(amount));
    response
        .getWriter()
        .print(LongStream.concat(LongStream.of(tally), buffered)
            .distinct()
            .mapToObj(Long::toString)
            .collect(joining(" ")));
  }
}
