package io.supervised.faults.combination;

import static org.assertj.core.api.Assertions.assertThat;

import io.supervised.faults.combination.disturbance.Backup;
import io.supervised.faults.combination.disturbance.ChildRestart;
import io.supervised.faults.combination.disturbance.Commands;
import io.supervised.faults.combination.disturbance.Drain;
import io.supervised.faults.combination.disturbance.FullRestart;
import io.supervised.faults.combination.disturbance.Kill;
import io.supervised.faults.combination.disturbance.LostCommit;
import io.supervised.faults.combination.disturbance.MemoryPressure;
import io.supervised.faults.combination.disturbance.Move;
import io.supervised.faults.combination.disturbance.NodeRestart;
import io.supervised.faults.combination.disturbance.Partition;
import io.supervised.faults.combination.disturbance.Passivation;
import io.supervised.faults.combination.disturbance.Pause;
import io.supervised.faults.combination.disturbance.Rewind;
import io.supervised.faults.combination.disturbance.Rollout;
import io.supervised.faults.combination.disturbance.StoreOutage;
import io.supervised.faults.combination.feature.AccountTransfers;
import io.supervised.faults.combination.feature.BeanUnits;
import io.supervised.faults.combination.feature.Cancellations;
import io.supervised.faults.combination.feature.CreatingUnits;
import io.supervised.faults.combination.feature.DurableEvents;
import io.supervised.faults.combination.feature.Expiry;
import io.supervised.faults.combination.feature.GrowingBatches;
import io.supervised.faults.combination.feature.IdleTimers;
import io.supervised.faults.combination.feature.InitialValues;
import io.supervised.faults.combination.feature.Jobs;
import io.supervised.faults.combination.feature.KeyLimits;
import io.supervised.faults.combination.feature.KeyedBeanUnits;
import io.supervised.faults.combination.feature.Locks;
import io.supervised.faults.combination.feature.Lookups;
import io.supervised.faults.combination.feature.NestedCalls;
import io.supervised.faults.combination.feature.NestedRefusals;
import io.supervised.faults.combination.feature.Overload;
import io.supervised.faults.combination.feature.OverloadedUnits;
import io.supervised.faults.combination.feature.PassedEntities;
import io.supervised.faults.combination.feature.PausedTimers;
import io.supervised.faults.combination.feature.Permits;
import io.supervised.faults.combination.feature.Queries;
import io.supervised.faults.combination.feature.QueuedJobs;
import io.supervised.faults.combination.feature.Reads;
import io.supervised.faults.combination.feature.Refunds;
import io.supervised.faults.combination.feature.Registrations;
import io.supervised.faults.combination.feature.RetriedUnits;
import io.supervised.faults.combination.feature.Roles;
import io.supervised.faults.combination.feature.Rollbacks;
import io.supervised.faults.combination.feature.Rows;
import io.supervised.faults.combination.feature.SelfDeletions;
import io.supervised.faults.combination.feature.Totals;
import io.supervised.faults.combination.feature.UniqueValues;
import io.supervised.faults.combination.feature.WaitingUnits;
import io.supervised.faults.combination.feature.Watches;
import io.supervised.faults.combination.feature.WorkflowRuns;
import io.supervised.faults.combination.run.Disturbance;
import io.supervised.faults.combination.run.Feature;
import io.supervised.faults.combination.run.Ingredient;
import io.supervised.faults.combination.run.Plan;
import java.util.Collection;
import java.util.List;
import java.util.stream.Stream;

/** All features and disturbances. Each call returns new instances, because they have the state of one run. */
final class Catalog {

  private Catalog() {}

  /** As {@link Plan#of}, without the excluded names. */
  static Plan plan(long seed, Collection<String> only, Collection<String> without) {
    assertThat(names()).as("the features and disturbances").containsAll(only).containsAll(without);
    return Plan.of(seed, except(features(), without), except(disturbances(), without), only);
  }

  static List<String> names() {
    return Stream.<Ingredient>concat(features().stream(), disturbances().stream())
        .map(Ingredient::name)
        .toList();
  }

  private static <T extends Ingredient> List<T> except(List<T> all, Collection<String> names) {
    return all.stream().filter(each -> !names.contains(each.name())).toList();
  }

  static List<Feature> features() {
    return List.of(
        AccountTransfers.CALLS,
        AccountTransfers.MESSAGES,
        AccountTransfers.REMINDERS,
        AccountTransfers.ENTITY_UNITS,
        AccountTransfers.MESSAGE_UNITS,
        AccountTransfers.REMINDER_UNITS,
        new BeanUnits(),
        new Cancellations(),
        new CreatingUnits(),
        new DurableEvents(),
        new Expiry(),
        new GrowingBatches(),
        new IdleTimers(),
        new InitialValues(),
        new KeyedBeanUnits(),
        new Jobs(),
        new KeyLimits(),
        new Locks(),
        new Lookups(),
        new NestedCalls(),
        new NestedRefusals(),
        new Overload(),
        new OverloadedUnits(),
        new PassedEntities(),
        new PausedTimers(),
        new Permits(),
        new Queries(),
        new QueuedJobs(),
        new Reads(),
        new Refunds(),
        new Registrations(),
        new RetriedUnits(),
        new Roles(),
        new Rollbacks(),
        new Rows(),
        new SelfDeletions(),
        new Totals(),
        new UniqueValues(),
        new WaitingUnits(),
        new Watches(),
        new WorkflowRuns());
  }

  static List<Disturbance> disturbances() {
    return List.of(
        new Backup(),
        new ChildRestart(),
        new Commands(),
        new Drain(),
        new FullRestart(),
        new Kill(),
        new LostCommit(),
        new MemoryPressure(),
        new Move(),
        new NodeRestart(),
        new Partition(),
        new Passivation(),
        new Pause(),
        new Rewind(),
        new Rollout(),
        new StoreOutage());
  }
}
