package io.supervised.job.core;

import io.supervised.job.rows.Rows;

/**
 * Keeps the order of a key through retries. A chained job joins the chain of its key when it first waits, and leaves it at its
 * end. Only the first of a chain enters a lane, so the jobs behind a backoff cost the selection nothing.
 */
record Chains(QueueState state) {

  /** The caller saves the job. */
  void join(JobRow job) {
    if (job.chained && job.link == 0) {
      job.behind = firstOf(job.key) != 0;
      job.link = state.stamp();
      state.rows.insert(Keys.inChain(job), Keys.NO_VALUE);
    }
  }

  /** Returns the number of the job that becomes the first in its place, or else 0. The caller saves both. */
  long leave(JobRow job) {
    if (job.link == 0) {
      return 0;
    }
    state.rows.delete(Keys.inChain(job));
    long next = job.behind ? 0 : firstOf(job.key);
    job.link = 0;
    job.behind = false;
    return next;
  }

  /** The number of the job; 0 if the chain is empty. */
  long firstOf(String key) {
    String chain = Keys.ofChain(key);
    Rows.Row first = state.rows.first(chain, Keys.endOf(chain));
    return first == null ? 0 : Keys.lastNumberIn(first.key());
  }
}
