package io.supervised.tck.cargo;

import io.supervised.job.Jobs;
import io.supervised.spi.CallContextPropagator.Scope;
import io.supervised.workflow.Workflows;
import jakarta.annotation.Resource;
import jakarta.ejb.SessionContext;
import jakarta.ejb.Stateless;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.event.Event;
import jakarta.enterprise.event.Observes;
import jakarta.enterprise.event.TransactionPhase;
import jakarta.inject.Inject;
import jakarta.persistence.EntityManager;
import jakarta.persistence.PersistenceContext;
import java.time.Instant;
import java.time.temporal.ChronoUnit;

/** The service of the application, whose transactions the container manages. */
@Stateless
@SuppressWarnings("NullAway.Init") // the server sets them
public class Harbour {

  /** Fired in the transaction of a booking. */
  public record Booked(String cargo) {}

  /** Submits a job as applications do that cannot submit in their transaction. */
  @ApplicationScoped
  public static class Notifier {
    @Inject
    Jobs jobs;

    void submit(@Observes(during = TransactionPhase.AFTER_SUCCESS) Booked booked) {
      jobs.of(Inspection.class).submit("observed " + booked.cargo(), booked.cargo());
    }
  }

  @PersistenceContext
  EntityManager database;

  @Resource
  SessionContext session;

  @Inject
  Jobs jobs;

  @Inject
  Workflows workflows;

  @Inject
  Shipper shipper;

  @Inject
  Event<Booked> bookings;

  static long micros() {
    return ChronoUnit.MICROS.between(Instant.EPOCH, Instant.now());
  }

  /** Returns the time just before the transaction ends. */
  public long book(String cargo, boolean commit) {
    database.persist(new Cargo(cargo));
    jobs.of(Inspection.class).submit(cargo, cargo);
    if (!commit) {
      session.setRollbackOnly();
    }
    return micros();
  }

  /** Also starts and signals a workflow, submits a job for a shipper, and fires an event. */
  public void ship(String cargo, boolean commit) {
    workflows.of(Voyage.class, cargo).start(cargo);
    workflows.of(Voyage.class, cargo).signal(Voyage.ARRIVAL, "1", "Oslo");
    Scope shipped = shipper.restore("ada");
    try {
      jobs.of(Shipper.Receipt.class).submit(cargo, cargo);
    } finally {
      shipped.close();
    }
    bookings.fire(new Booked(cargo));
    var _ = book(cargo, commit);
  }

  public boolean inspect(String cargo, long begun) {
    boolean visible = database.find(Cargo.class, cargo) != null;
    database.persist(new Report(cargo, visible, begun));
    return visible;
  }
}
