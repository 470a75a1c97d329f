package io.supervised.engine.operator;

import io.supervised.ByReference;
import io.supervised.engine.child.CallReport;
import io.supervised.engine.child.JobRun;
import io.supervised.engine.child.JobStatus;
import io.supervised.engine.child.ledger.UnitId;
import io.supervised.engine.child.unit.OpenUnit;
import io.supervised.engine.metrics.CallSample;
import io.supervised.engine.metrics.MethodCalls;
import io.supervised.engine.problem.Problem;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CompletionStage;
import org.jspecify.annotations.Nullable;

/**
 * The requests that a node executes for the admin endpoint or the problem list of any node. They are sent as calls under the name of a
 * registrar. Signatures and records are wire format, which is why they call a timer a job. Methods that return a stage never block.
 *
 * <p>An empty result for a child means that nothing was done because the child is starting, stopping or moving; the sender tries again.
 */
@ByReference
public interface NodeOperator {

  /**
   * Returns the last minute's call statistics for the children of this node.
   *
   * @param named the children to include, whether or not they run here
   * @param busiest the number of other children to include
   */
  CompletionStage<CallReport> calls(List<String> named, int busiest);

  /** The children of this node that would gain from {@code @Pipelined}. */
  CompletionStage<List<String>> commitBound();

  CompletionStage<List<Problem>> problems();

  /** The time by which this node expires entities and fires reminders, in epoch milliseconds. */
  CompletionStage<Long> wallClock();

  /** Replicates the states of all children of this node, for a backup. Replies with names for which that failed. */
  CompletionStage<List<String>> saveStates();

  /** Takes a step of the recording of this node's writes for a backup, if the node is in that epoch. */
  CompletionStage<RecordedWrites> recordWrites(
      UUID recording, String epoch, RecordedWrites.Step step);

  /** Whether an observer of a durable event of this child runs on this node. */
  CompletionStage<Boolean> isObserving(String child);

  /**
   * Stops or resumes the children of this node, as the marker of the last restore demands. Replies with a paused child
   * whose instance, observers or incoming calls have yet to end here.
   */
  CompletionStage<Optional<String>> followRestore();

  /**
   * Adds an operator's action to the events of this node.
   *
   * @param id the same on all nodes
   * @param via the node that has taken the request
   * @param child empty unless it concerns one
   */
  boolean recordAction(UUID id, String via, String child, String action);

  NodeFacts facts();

  NodeActivity activity();

  /** The last minute of each method; empty, like the history, on a node without an admin endpoint. */
  Optional<List<MethodCalls>> methods();

  Optional<List<CallSample>> history();

  /** The timers of up to {@code limit} children of this node, first those with a failure, then those with a pause. */
  List<JobStatus> jobs(String namePart, int limit);

  /** The timers of one child; none unless this node holds it. */
  List<JobStatus> jobsOf(String child);

  /** Runs a timer, and returns when it has ended or has run for some seconds. */
  Optional<JobProgress> runJob(int segment, String child, String method);

  /** Pauses or resumes a timer, and returns once all members know. */
  Optional<JobStatus> setJobPaused(int segment, String child, String method, boolean paused);

  Optional<JsonState> readState(int segment, String child);

  /** Returns once the state is replicated and stored; a dry run only validates and compares it. */
  Optional<StateChanges> editState(int segment, String child, JsonState document, boolean dryRun);

  /** The number of parked deliveries of the first {@code limit} children of this node, by name, that have any. */
  Map<String, Integer> parked(int limit);

  /** The first {@code limit} stuck runs of this node, by name. */
  List<String> stuckRuns(int limit);

  Optional<DeliveryList> deliveries(int segment, String child, int limit);

  /** Returns once the change is replicated and stored, without waiting for the attempt. */
  Optional<Boolean> retryDelivery(int segment, String child, String id);

  Optional<Boolean> discardDelivery(int segment, String child, String id);

  /** The children of a bean, or of all beans if it is empty, whose names follow {@code after}. Reads all passivated children. */
  ParkedChildren parkedChildren(String bean, String after, int segments);

  /** Retries or discards all parked deliveries of a child in one commit, and returns their number. */
  Optional<Integer> resolveParked(int segment, String child, boolean discard);

  /** The oldest open units of work at the entities of this node: all, or those with that label. */
  List<OpenUnit> units(String label);

  Optional<UnitDecision> unitDecision(int segment, String coordinator, UnitId unit);

  /** Applies or drops what an entity has of a unit, without asking the coordinator, and returns once that is replicated. */
  Optional<Boolean> endUnit(int segment, String entity, UnitId unit, boolean commit);

  /** The result of a manual run; {@code run} is null while it continues. */
  record JobProgress(@Nullable JobRun run) {}
}
