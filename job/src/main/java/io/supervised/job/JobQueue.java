package io.supervised.job;

import io.supervised.spi.DeclaresHandler;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.inject.Stereotype;
import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * Declares a queue, whose jobs this {@link JobHandler} runs. The class is an ordinary CDI bean, by default
 * {@code @ApplicationScoped}, so several threads call it at once. It may also be a stateless session bean, or extend
 * the handler of another queue.
 *
 * <pre>
 * &#64;JobQueue(concurrency = 20, timeout = "10m")
 * public class Conversion implements JobHandler&lt;Document, String&gt; {
 *   public String run(Document document, JobContext job) { ... }
 * }</pre>
 *
 * <p>Durations are written as in the configuration, such as {@code 500ms}, {@code 1.5s}, {@code 1h30m} or {@code PT10M}, and
 * range from 1 ms to 365 days. An invalid value fails the deployment, as does a handler that cannot work, such as one with an
 * asynchronous result. While two releases with different limits run, the lower ones hold.
 *
 * <p>The configuration overrides each member but the name, as in {@code supervised.queue.conversion.per-node=4}.
 *
 * <p>An enabled alternative of the handler runs its jobs. Those of an abstract handler are run by the one bean that extends
 * it without a queue of its own, or else by its only subclass. A subclass with this annotation has its own queue, settings
 * and limits. A {@code @Dependent} handler gets a new instance for each attempt. A stateless session bean runs in the
 * container's transaction, but the server does not know the user of the job, so use {@code CallerIdentity}. A handler in a
 * module of an EAR gets the resources of that module.
 */
@Stereotype
@DeclaresHandler(QueueDefinition.Check.class)
@ApplicationScoped
@Documented
@Retention(RetentionPolicy.RUNTIME)
@Target(ElementType.TYPE)
public @interface JobQueue {

  /** The value of a limit that does not apply. */
  int UNLIMITED = Integer.MAX_VALUE;

  /**
   * {@return the name of the queue, 1 to 60 of the characters {@code A-Z a-z 0-9 . _ -}} It is stored with each job, so keep
   * it when you rename the class. Default: the simple class name with a lower-case first letter.
   */
  String name() default "";

  /**
   * {@return the number of jobs that may run at once in the cluster, at least 1} The nodes get equal shares of it.
   *
   * <p>No running job is moved, so a new node gets its share only as the jobs of the others end.
   */
  int concurrency() default UNLIMITED;

  /**
   * {@return the number of jobs that may run at once on one node, 1 to 1,000} Each has a thread. The default, 0, stands for
   * 10 without a {@link #concurrency}, and otherwise for that limit, up to 200.
   */
  int perNode() default 0;

  /**
   * {@return the number of jobs with one {@linkplain WorkQueue#forKey key} that may run at once in the cluster, at least 1}
   * With 1, the jobs of one key and priority start in the order of their arrival.
   *
   * <p>The job of a JTA transaction arrives shortly after the commit. Without {@link #keepOrder}, a later job of another
   * node can therefore pass it, and those from just before a crash arrive in any order. A job whose attempt has failed goes
   * behind those that arrive before it is due again.
   */
  int perKey() default UNLIMITED;

  /**
   * {@return whether a job with a key starts only once all earlier ones of that key have ended} They then also wait for its backoff
   * or postponement, whatever their priorities are. It applies to the jobs that are submitted from then on.
   *
   * <p>A job takes its place among those of its key when it is first due. It follows all jobs of that key that committed JTA
   * transactions had submitted before it, on any node, and the jobs of one transaction or batch keep their order. A job that
   * has failed for good lets the next one start. A job that is retried or replaced goes to the end of its key.
   */
  boolean keepOrder() default false;

  /**
   * {@return the most attempts that may begin in the cluster within any period} The period is a duration or a unit, which may be
   * a word: {@code 20/10s}, {@code 5/sec}, {@code 100/min}, {@code 1000 per hour} or {@code 1000/day}. It limits the real
   * starts of the handler, however long a job takes to reach its node. Default: no limit.
   */
  String rate() default "";

  /** {@return the labels that a node must all have in {@code supervised.node.labels} to run these jobs} */
  String[] requiredLabels() default {};

  /** {@return the real time after which an attempt is interrupted, and counts as failed} Default: no limit. */
  String timeout() default "";

  /** {@return the number of failed attempts after which a job has failed, at least 1} */
  int maxAttempts() default 10;

  /** {@return the delay after the first failed attempt} It doubles with each further one. Each delay is longer by a random share of up to a quarter, within the {@link #maxBackoff}. */
  String backoff() default "1s";

  /** {@return the limit up to which the backoff doubles} */
  String maxBackoff() default "1h";

  /**
   * {@return the number of waiting and scheduled jobs at which the queue refuses further ones, at least 1} It is exact
   * for concurrent submissions. A JTA transaction, a unit of work and the call of an entity check it, but reserve no room, so
   * they can exceed it, as can retries.
   */
  int capacity() default UNLIMITED;

  /**
   * {@return how long a job is retained after its end} A failed one is retained for 30 days more. Default:
   * {@code supervised.bean.supervised-job.expire-after}, which is 24 hours.
   *
   * <p>No read extends the time, and counts and lists follow within a minute of its end. While two releases declare a
   * retention, the longer one holds.
   */
  String retention() default "";
}
