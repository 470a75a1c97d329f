/**
 * <b>Internal:</b> a sorted map that is larger than the heap, as a log-structured merge tree on pages. It knows nothing of jobs,
 * entities or threads. See {@link io.supervised.job.rows.PagedRows}.
 */
@Library
@NullMarked
package io.supervised.job.rows;

import io.supervised.spi.Library;
import org.jspecify.annotations.NullMarked;
