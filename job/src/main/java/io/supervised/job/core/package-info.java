/**
 * <b>Internal:</b> the decisions of one queue, as a state machine on {@link io.supervised.job.rows.Rows}. It has no thread, clock or
 * I/O of its own. All times are microseconds since 1970. See {@link io.supervised.job.core.QueueMachine}.
 */
@Library
@NullMarked
package io.supervised.job.core;

import io.supervised.spi.Library;
import org.jspecify.annotations.NullMarked;
