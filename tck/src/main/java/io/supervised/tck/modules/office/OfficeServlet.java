package io.supervised.tck.modules.office;

import jakarta.inject.Inject;
import jakarta.servlet.annotation.WebServlet;
import jakarta.servlet.http.HttpServlet;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import java.io.IOException;

/** Calls children, and answers with their numbers of visits. */
@WebServlet("/visit")
@SuppressWarnings({"NullAway.Init", "serial"}) // injected, and never serialized
public class OfficeServlet extends HttpServlet {

  @Inject
  OfficeChild office;

  @Override
  protected void doGet(HttpServletRequest request, HttpServletResponse response)
      throws IOException {
    office.call();
    response.getWriter().print(office.visit());
  }
}
