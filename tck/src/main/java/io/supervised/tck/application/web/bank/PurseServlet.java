package io.supervised.tck.application.web.bank;

import io.supervised.tck.application.web.AnswerServlet;
import jakarta.servlet.annotation.WebServlet;
import org.jspecify.annotations.Nullable;

/** Pays with the given ending, and answers with how the call ended and what the {@link Purse} has counted. */
@WebServlet("/purse")
public class PurseServlet extends AnswerServlet {
  private static final long serialVersionUID = 1L;

  @Override
  protected String answer(@Nullable String ending) {
    Purse purse = supervisor.child(Purse.class, "purse-1").proxy();
    try {
      if ("own".equals(ending)) {
        purse.payAtSecondAttempt();
      } else {
        purse.pay(String.valueOf(ending));
      }
      return "returned " + purse.paid();
    } catch (Exception failed) {
      return "threw " + purse.paid();
    }
  }
}
