package com.example.catalog;

import io.supervised.ChildContext;
import io.supervised.Keep;
import io.supervised.Receive;
import io.supervised.SupervisedEntity;
import io.supervised.job.Jobs;
import jakarta.inject.Inject;
import java.time.Duration;
import java.time.ZoneOffset;

/** Gives each seller a recurring export, at a time of its own. */
@SupervisedEntity(name = "seller")
public class Seller {

  record Due() {}

  @Inject
  ChildContext self;

  @Inject
  Jobs jobs;

  @Keep
  String schedule;

  public void exportAt(String cron) {
    schedule = cron;
    self.remindByCron("export", cron, ZoneOffset.UTC, new Due());
  }

  @Receive
  void on(Due due) {
    jobs.of(Export.class)
        .reusingIds()
        .expiringAfter(Duration.ofHours(6))
        .submit(self.id(), self.id());
  }
}
