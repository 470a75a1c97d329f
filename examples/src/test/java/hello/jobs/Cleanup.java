package hello.jobs;

import io.supervised.Cron;
import io.supervised.Supervised;
import jakarta.inject.Inject;

@Supervised
public class Cleanup {

  @Inject
  BackOffice office;

  @Cron(value = "0 3 * * *", zone = "UTC")
  void run() {
    office.deleteOldDrafts();
  }
}
