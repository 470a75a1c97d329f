package io.supervised.tck.cargo;

import io.supervised.job.JobContext;
import io.supervised.job.JobHandler;
import io.supervised.job.JobQueue;
import jakarta.persistence.EntityManager;
import jakarta.persistence.PersistenceContext;
import jakarta.persistence.PersistenceException;
import jakarta.transaction.Transactional;

/** Catches a failure of JPA, which has marked its transaction for rollback. */
@JobQueue(maxAttempts = 1)
@Transactional
@SuppressWarnings("NullAway.Init") // the server sets it
public class Clearance implements JobHandler<String, String> {

  @PersistenceContext
  EntityManager database;

  @Override
  public String run(String cargo, JobContext job) {
    return clear(cargo, database);
  }

  static String clear(String cargo, EntityManager database) {
    database.persist(new Cargo(cargo));
    try {
      database.createNativeQuery("DELETE FROM no_such_table").executeUpdate();
      return "cleared";
    } catch (PersistenceException handled) {
      return "cleared without customs";
    }
  }
}
