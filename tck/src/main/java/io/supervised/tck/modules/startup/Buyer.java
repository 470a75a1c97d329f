package io.supervised.tck.modules.startup;

import io.supervised.Deadline;
import io.supervised.Supervised;
import io.supervised.tck.modules.stock.Storeman;
import jakarta.annotation.PostConstruct;
import jakarta.inject.Inject;

/** Calls a session bean while it starts, which it never does on its caller's thread. */
@Supervised
@SuppressWarnings("NullAway.Init") // injected
public class Buyer {

  @Inject
  Storeman storeman;

  private String answer = "";

  @PostConstruct
  void start() {
    answer = storeman.answer();
  }

  @Deadline("20s")
  public String answer() {
    return answer;
  }
}
