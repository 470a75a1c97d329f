/**
 * Durable workflows. Extend {@link io.supervised.workflow.Workflow}, and start its runs with
 * {@link io.supervised.workflow.Workflows}.
 */
@NullMarked
package io.supervised.workflow;

import org.jspecify.annotations.NullMarked;
