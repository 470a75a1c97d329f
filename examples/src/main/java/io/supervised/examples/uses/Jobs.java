package io.supervised.examples.uses;

import io.supervised.Durability;
import io.supervised.Every;
import io.supervised.Keep;
import io.supervised.Supervised;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * A job queue that survives node failures. Jobs run at least once: an interrupted job is repeated
 * after failover.
 */
@Supervised(durability = Durability.EACH_CALL)
public class Jobs {

  @Keep
  private List<Integer> waiting = new ArrayList<>();

  @Keep
  private Map<Integer, Integer> results = new LinkedHashMap<>();

  public void submit(int number) {
    waiting.add(number);
  }

  public Map<Integer, Integer> results() {
    return results;
  }

  @Every("PT0.01S")
  void workOffNext() {
    if (!waiting.isEmpty()) {
      int number = waiting.remove(0);
      results.put(number, number * number);
    }
  }
}
