package io.supervised.workflow;

import io.supervised.spi.StoresValues;
import org.jspecify.annotations.Nullable;

/**
 * A process that is written as one method, and survives failovers, restarts and new releases. Annotate the subclass
 * with {@link io.supervised.SupervisedEntity}; each run is one entity, and expires only after it has ended.
 *
 * <pre>
 * &#64;SupervisedEntity(expireAfter = "30d")
 * public class Trial extends Workflow&lt;String, Boolean&gt; {
 *   &#64;Inject Mailer mailer;
 *
 *   protected Boolean run(Steps steps, String address) {
 *     steps.run("welcome", key -&gt; mailer.welcome(key, address));
 *     return steps.await("purchase", BOUGHT, Duration.ofDays(14)).isPresent();
 *   }
 * }</pre>
 *
 * <p>The subclass keeps no data in fields. If it has a {@link io.supervised.DeliveryPolicy}, that must set
 * {@code maxAttempts = 1}.
 *
 * <p>The allow list of values includes the nested classes of the subclass, the types of its signals, and the result types of
 * its lambdas and injected beans.
 *
 * @param <I> the input of a run
 * @param <R> its result
 */
@StoresValues
public abstract class Workflow<I extends @Nullable Object, R extends @Nullable Object>
    extends WorkflowEntity<I, R> {

  /** For subclasses. */
  protected Workflow() {}

  /**
   * Describes the process. <strong>This method runs again from its beginning before and after each step</strong>, and
   * finished steps then return their recorded results. Outside steps, it must have no effect, and depend only on its
   * input and those results. It runs with the call context, such as the user, in which the run was started.
   *
   * @param steps for this invocation and this thread only
   * @param input a new copy of the input
   * @return the result of the run, which may be null
   * @throws WorkflowFailure to run the compensations and fail. Any other exception leaves the run
   *     {@link WorkflowStatus#STUCK}, and compensates nothing.
   */
  @Override
  protected abstract R run(Steps steps, I input);
}
