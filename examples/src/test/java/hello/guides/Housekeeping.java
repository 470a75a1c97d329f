package hello.guides;

import io.supervised.Cron;
import io.supervised.Supervised;

@Supervised
public class Housekeeping {
  @Cron(value = "0 3 * * MON-FRI", zone = "Europe/Berlin")
  void purge() {
    // runs on one node
  }
}
