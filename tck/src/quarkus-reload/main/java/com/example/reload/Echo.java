package com.example.reload;

import com.example.reload.Visitor.Visit;
import io.supervised.job.JobContext;
import io.supervised.job.JobHandler;
import io.supervised.job.JobQueue;

@JobQueue
public class Echo implements JobHandler<Visit, Visit> {
  @Override
  public Visit run(Visit visit, JobContext job) {
    return visit;
  }
}
