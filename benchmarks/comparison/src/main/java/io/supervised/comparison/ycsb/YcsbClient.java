package io.supervised.comparison.ycsb;

import java.util.Properties;
import site.ycsb.DB;
import site.ycsb.WorkloadException;
import site.ycsb.measurements.Measurements;
import site.ycsb.workloads.CoreWorkload;

/** Provides the operations of the core workload of YCSB. Each one blocks, and throws if it fails or reads a wrong value. */
public final class YcsbClient {
  public static final int RECORDS = Integer.getInteger("ycsb.records", 10_000);

  private final DB binding;

  public YcsbClient(Records records) {
    this.binding = new CheckingBinding(records);
  }

  /** Inserts the next record each time it runs. It must run {@link #RECORDS} times before any other operation. */
  public Runnable insertion() throws WorkloadException {
    CoreWorkload workload = coreWorkload(0);
    return () -> workload.doInsert(binding, null);
  }

  /**
   * Reads or updates a record each time it runs.
   *
   * @param updates the share of updates, from 0 to 1
   */
  public Runnable transaction(double updates) throws WorkloadException {
    CoreWorkload workload = coreWorkload(updates);
    return () -> workload.doTransaction(binding, null);
  }

  private static CoreWorkload coreWorkload(double updates) throws WorkloadException {
    Properties settings = new Properties();
    settings.setProperty("recordcount", Integer.toString(RECORDS));
    settings.setProperty("operationcount", "0");
    settings.setProperty("requestdistribution", "zipfian");
    settings.setProperty("readproportion", Double.toString(1 - updates));
    settings.setProperty("updateproportion", Double.toString(updates));
    Measurements.setProperties(settings); // the constructor of CoreWorkload needs them
    CoreWorkload workload = new CoreWorkload();
    workload.init(settings);
    return workload;
  }
}
