package com.example.reload;

import com.example.reload.Visitor.Visit;
import io.supervised.Entities;
import io.supervised.job.Jobs;
import io.supervised.lock.FencedLocks;
import io.supervised.lock.Hold;
import io.supervised.workflow.Workflows;
import jakarta.inject.Inject;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.Produces;
import java.time.Duration;

@Path("visits")
public class VisitResource {
  private static final Duration WAIT = Duration.ofMinutes(1);

  @Inject
  Entities<Visitor> visitors;

  @Inject
  FencedLocks locks;

  @Inject
  Jobs jobs;

  @Inject
  Workflows workflows;

  /** Passes a new visit through a job and a workflow, and adds what both have stored for the first one. */
  @POST
  @Produces("text/plain")
  public String visit() throws InterruptedException {
    try (Hold hold = locks.tryLock("door", WAIT).orElseThrow()) {
      Visit visit = visitors.get("ada").next();
      String id = Integer.toString(visit.number());
      jobs.of(Echo.class).submit(id, visit);
      workflows.of(Tour.class, id).start(jobResult(id));
      Visit last = runResult(id);
      return String.join(
          " ", last.edition(), id, jobResult("1").edition(), runResult("1").edition());
    }
  }

  private Visit jobResult(String id) {
    return jobs.of(Echo.class).job(id).result(WAIT).toCompletableFuture().join();
  }

  private Visit runResult(String id) {
    return workflows.of(Tour.class, id).result(WAIT).toCompletableFuture().join();
  }
}
