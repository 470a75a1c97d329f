package io.supervised.tck.application.web.bank;

import io.supervised.tck.application.web.AnswerServlet;
import jakarta.servlet.annotation.WebServlet;
import org.jspecify.annotations.Nullable;

/** Offers {@link Payments#pay} over HTTP. */
@WebServlet("/purse")
public class PurseServlet extends AnswerServlet {
  private static final long serialVersionUID = 1L;

  @Override
  protected String answer(@Nullable String ending) {
    return Payments.pay(supervisor, String.valueOf(ending));
  }
}
