package io.supervised.tck.ledger;

import io.supervised.OutcomeUnknownException;
import io.supervised.Supervisor;
import jakarta.inject.Inject;
import jakarta.servlet.annotation.WebServlet;
import jakarta.servlet.http.HttpServlet;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import java.io.IOException;
import java.sql.SQLException;

/** Calls the {@link Ledger} that the query names: {@code /book}, {@code /fail} or {@code /count}. Answers -1 for a failure. */
@WebServlet("/ledger/*")
public class LedgerServlet extends HttpServlet {
  private static final long serialVersionUID = 1L;

  @Inject
  transient Supervisor supervisor;

  @Override
  protected void doGet(HttpServletRequest request, HttpServletResponse response)
      throws IOException {
    Ledger ledger = supervisor.child(Ledger.class, request.getQueryString()).proxy();
    String action = request.getPathInfo();
    try {
      response
          .getWriter()
          .print(action.equals("/count") ? ledger.bookings() : ledger.book(action.equals("/fail")));
    } catch (SQLException | OutcomeUnknownException expected) {
      response.getWriter().print(-1);
    }
  }
}
