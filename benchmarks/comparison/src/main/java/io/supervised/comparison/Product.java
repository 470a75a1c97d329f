package io.supervised.comparison;

import java.util.ArrayList;
import java.util.List;

/** What is compared. */
public enum Product {
  SUPERVISED("Supervised"),
  PREVIOUS("previous release"),
  JGROUPS("raw JGroups"),
  INFINISPAN("Infinispan"),
  PEKKO("Pekko"),
  TUNED_PEKKO("tuned Pekko"),
  HAZELCAST("Hazelcast"),
  JDBC("plain JDBC"),
  DBOS("DBOS"),
  DB_SCHEDULER("db-scheduler"),
  TUNED_DB_SCHEDULER("tuned db-scheduler"),
  JOBRUNR("JobRunr"),
  TUNED_JOBRUNR("tuned JobRunr"),
  THREAD_POOL("thread pool");

  private final String title;

  Product(String title) {
    this.title = title;
  }

  /** Supervised, its previous release if the jars of that are given, and these peers. */
  public static List<Product> releasesAnd(List<Product> peers) {
    List<Product> products = new ArrayList<>(List.of(SUPERVISED));
    if (PreviousRelease.isGiven()) {
      products.add(PREVIOUS);
    }
    products.addAll(peers);
    return products;
  }

  public boolean isSupervised() {
    return this == SUPERVISED || this == PREVIOUS;
  }

  /** One for this process. */
  Contender contender() {
    return switch (this) {
      case SUPERVISED, PREVIOUS -> supervised(Workload.ofThisNode().work());
      case JGROUPS -> new JGroupsContender();
      case INFINISPAN -> new InfinispanContender();
      case PEKKO, TUNED_PEKKO ->
        Workload.ofThisNode().durable()
            ? new PekkoEntities(this == TUNED_PEKKO)
            : new PekkoContender();
      case HAZELCAST -> new HazelcastContender();
      case JDBC -> new JdbcContender();
      case DBOS -> new DbosContender();
      case DB_SCHEDULER, TUNED_DB_SCHEDULER -> new DbSchedulerContender(this == TUNED_DB_SCHEDULER);
      case JOBRUNR, TUNED_JOBRUNR -> new JobRunrContender(this == TUNED_JOBRUNR);
      case THREAD_POOL -> new PooledContender();
    };
  }

  private static Contender supervised(Workload.Work work) {
    if (work.isWorkflow()) {
      return new SupervisedWorkflows();
    } else if (work == Workload.Work.HOLD) {
      return new SupervisedHolds();
    } else if (work.isJob()) {
      return new SupervisedJobs();
    } else if (work.isYcsb()) {
      return new SupervisedRecords();
    } else if (work.isLife()) {
      return new SupervisedLives();
    } else if (work == Workload.Work.TRANSFER || work == Workload.Work.OVERLOAD) {
      return new SupervisedAccounts();
    }
    return work.isTicket() ? new SupervisedTickets() : new SupervisedContender();
  }

  @Override
  public String toString() {
    return title;
  }
}
