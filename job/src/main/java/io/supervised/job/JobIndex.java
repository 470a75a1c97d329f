package io.supervised.job;

import io.supervised.Entities;
import io.supervised.EntityQuery;
import io.supervised.QueryPage;
import org.jspecify.annotations.Nullable;

/** Queries the jobs of one queue that are in the earlier format, without activating them. Thread-safe. */
record JobIndex(Entities<JobEntity> jobs, String queue) {

  private static final int TIME_DIGITS = 17;

  /** The indexed text {@code listing} is {@code queue/status/time}, which is a stored format. */
  record Listed(String id, String listing) {

    /** In microseconds. */
    long time() {
      return Long.parseLong(listing.substring(listing.length() - TIME_DIGITS));
    }
  }

  private EntityQuery with(JobStatus status) {
    return jobs.query().startsWith("listing", queue + "/" + status.label() + "/");
  }

  /** The oldest come first, but of ended jobs the latest. */
  QueryPage<Listed> page(JobStatus status, @Nullable String cursor, int limit) {
    EntityQuery all = with(status);
    return (status.isFinal() ? all.orderByDescending("listing") : all.orderBy("listing"))
        .page(Listed.class, cursor, limit);
  }

  long count(JobStatus status) {
    return with(status).orderBy("listing").count();
  }
}
