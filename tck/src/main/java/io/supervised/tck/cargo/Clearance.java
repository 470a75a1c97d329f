package io.supervised.tck.cargo;

import io.supervised.job.JobContext;
import io.supervised.job.JobHandler;
import io.supervised.job.JobQueue;
import jakarta.ejb.Stateless;
import jakarta.persistence.EntityManager;
import jakarta.persistence.PersistenceContext;
import jakarta.persistence.PersistenceException;
import jakarta.transaction.Transactional;

/** Handlers that catch a failure of JPA, which has marked their transaction for rollback. */
@SuppressWarnings("NullAway.Init") // the server sets them
public final class Clearance {

  private Clearance() {}

  /** The transaction is that of an interceptor. */
  @JobQueue(maxAttempts = 1)
  @Transactional
  public static class ByBean implements JobHandler<String, String> {
    @PersistenceContext
    EntityManager database;

    @Override
    public String run(String cargo, JobContext job) {
      return clear(cargo, database);
    }
  }

  /** The transaction is that of the EJB container. */
  @JobQueue(maxAttempts = 1)
  @Stateless
  public static class BySessionBean implements JobHandler<String, String> {
    @PersistenceContext
    EntityManager database;

    @Override
    public String run(String cargo, JobContext job) {
      return clear(cargo, database);
    }
  }

  private static String clear(String cargo, EntityManager database) {
    database.persist(new Cargo(cargo));
    try {
      database.createNativeQuery("DELETE FROM no_such_table").executeUpdate();
      return "cleared";
    } catch (PersistenceException handled) {
      return "cleared without customs";
    }
  }
}
