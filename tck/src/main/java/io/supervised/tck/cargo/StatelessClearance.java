package io.supervised.tck.cargo;

import io.supervised.job.JobContext;
import io.supervised.job.JobHandler;
import io.supervised.job.JobQueue;
import jakarta.ejb.Stateless;
import jakarta.persistence.EntityManager;
import jakarta.persistence.PersistenceContext;

/** A {@link Clearance} in a transaction of the EJB container. */
@JobQueue(maxAttempts = 1)
@Stateless
@SuppressWarnings("NullAway.Init") // the server sets it
public class StatelessClearance implements JobHandler<String, String> {

  @PersistenceContext
  EntityManager database;

  @Override
  public String run(String cargo, JobContext job) {
    return Clearance.clear(cargo, database);
  }
}
