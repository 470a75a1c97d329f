package io.supervised.comparison;

import com.zaxxer.hikari.HikariDataSource;
import io.supervised.comparison.row.WorkloadCalls;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import javax.sql.DataSource;

/**
 * What a call does, and which guarantee it has. A node reads it from its system properties.
 *
 * @param durable whether three nodes have the state before the reply
 * @param database the JDBC URL of a PostgreSQL database that must also have it; empty for none
 */
public record Workload(Work work, boolean durable, String database, Setup setup) {
  public static final Workload PLAIN = new Workload(Work.COUNTER, false, "");
  public static final int IN_FLIGHT = 64;

  /** How Supervised is configured. */
  public enum Setup {
    REPLICATED,
    PARTITIONED,
    PARTITIONED_TLS,
    /** No setting, so the store is a directory. */
    DEFAULT
  }

  public Workload(Work work, boolean durable, String database) {
    this(work, durable, database, Setup.REPLICATED);
  }

  public enum Work {
    COUNTER,
    ORDER,
    /** An order that is passivated after a second. */
    ENTITY,
    /** An order that is created, changed twice and deleted. */
    LIFE,
    /** The same with tombstones that expire within seconds. */
    PURGED_LIFE,
    BLOCKING,
    /** A record of ten fields that is read or updated. */
    YCSB,
    /** The same with {@code @Pipelined}. */
    PIPELINED_YCSB,
    /** An amount that moves from one counter to another, completely or not at all. */
    TRANSFER,
    /** Calls, transfers and creations, with a small heap and the default deadline. */
    OVERLOAD,
    /** A lock or a permit that is acquired and released at once. */
    HOLD,
    /** A run of empty steps. */
    WORKFLOW,
    /** Runs that sleep, with a small heap. */
    SLEEPING_WORKFLOW,
    /** A job in a queue. */
    JOB,
    /** The same with 1 kB of input and one of 1,000 keys, whose jobs run one at a time. */
    KEYED_JOB,
    /** A job that is submitted in a transaction. */
    TRANSACTIONAL_JOB,
    /** An entity with three indexed fields. */
    INDEXED_TICKET,
    /** Tickets of each {@code IndexedCalls.Kind}. */
    MIXED_TICKET,
    /** An indexed ticket that is passivated after a second. */
    IDLE_TICKET;

    boolean isYcsb() {
      return this == YCSB || this == PIPELINED_YCSB;
    }

    boolean isLife() {
      return this == LIFE || this == PURGED_LIFE;
    }

    boolean isWorkflow() {
      return this == WORKFLOW || this == SLEEPING_WORKFLOW;
    }

    boolean isJob() {
      return this == JOB || this == KEYED_JOB || this == TRANSACTIONAL_JOB;
    }

    boolean hasSmallHeap() {
      return this == OVERLOAD || this == SLEEPING_WORKFLOW;
    }

    boolean isTicket() {
      return name().endsWith("TICKET");
    }
  }

  static Workload ofThisNode() {
    return new Workload(
        Work.valueOf(System.getProperty("workload.work")),
        Boolean.getBoolean("workload.durable"),
        System.getProperty("workload.database"),
        Setup.valueOf(System.getProperty("workload.setup")));
  }

  List<String> options() {
    return List.of(
        "-Dworkload.work=" + work,
        "-Dworkload.durable=" + durable,
        "-Dworkload.database=" + database,
        "-Dworkload.setup=" + setup);
  }

  /** Stands for a database query. */
  static void block() {
    LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(5));
  }

  DataSource pool(int connections) {
    HikariDataSource pool = new HikariDataSource();
    pool.setJdbcUrl(database);
    pool.setSchema(WorkloadCalls.SCHEMA);
    pool.setMaximumPoolSize(connections);
    return pool;
  }
}
