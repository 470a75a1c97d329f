/**
 * Job queues for the whole cluster; see {@link io.supervised.job.Jobs} and {@link io.supervised.job.JobQueue}.
 *
 * <p>Internally, each queue has one owner, which commits many jobs at a time. A request reaches it through the
 * {@code QueueGateway} of a node, and the {@code JobWorker} of a node with room runs an {@code Attempt}.
 */
@Library
@NullMarked
package io.supervised.job;

import io.supervised.spi.Library;
import org.jspecify.annotations.NullMarked;
