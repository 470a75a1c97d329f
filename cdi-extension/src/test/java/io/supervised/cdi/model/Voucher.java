package io.supervised.cdi.model;

import io.supervised.ChildContext;
import io.supervised.Creates;
import io.supervised.Indexed;
import io.supervised.Keep;
import io.supervised.SupervisedEntity;
import io.supervised.Supervisor;
import io.supervised.UnitOfWork;
import io.supervised.event.Durable;
import jakarta.enterprise.event.Event;
import jakarta.inject.Inject;
import java.util.concurrent.atomic.AtomicInteger;

/** An entity that is created explicitly and deletes itself. Unlike an {@link Account}, it stays passivated while the cluster changes. */
public abstract class Voucher {
  record Amount(String id, int amount) {}

  @Inject
  Supervisor supervisor;

  @Inject
  ChildContext self;

  @Inject
  @Durable
  Event<Notices.Notice> history;

  @Keep
  @Indexed
  private int amount;

  @Keep
  @Indexed(unique = true)
  private Integer code;

  @Creates
  public int issue(int added) {
    return topUp(added);
  }

  @Creates
  public int issueInVain(int added) {
    topUp(added);
    throw new IllegalStateException("rejected");
  }

  @Creates
  public void publish(int item) {
    history.fire(new Notices.Notice(self.name(), item));
  }

  public int topUp(int added) {
    amount += added;
    return amount;
  }

  public void label(int wanted) {
    code = wanted;
  }

  /** Issues or tops up both vouchers in a unit of work. */
  @Creates
  @UnitOfWork
  public int passOn(String other, int added, boolean inVain) {
    topUp(added);
    supervisor.entities(type()).get(other).issue(added);
    if (inVain) {
      throw new IllegalStateException("rejected");
    }
    return amount;
  }

  private Class<? extends Voucher> type() {
    return this instanceof Next ? Next.class : First.class;
  }

  public int redeem() {
    supervisor.terminateChild(self.name());
    return amount;
  }

  @SupervisedEntity(name = "voucher", passivateAfter = "1s")
  public static class First extends Voucher {}

  /** The next release adds an indexed field, whose initial value differs in each deployment. */
  @SupervisedEntity(name = "voucher", passivateAfter = "1s")
  public static class Next extends Voucher {
    static final AtomicInteger DEPLOYMENTS = new AtomicInteger();

    record Edition(int edition) {}

    @Keep
    @Indexed
    private int edition = DEPLOYMENTS.get();
  }

  @SupervisedEntity(name = "pass", passivateAfter = "1s", expireAfter = "1100ms")
  public static class Pass extends Voucher {}
}
