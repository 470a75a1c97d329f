/**
 * Answers queries from a database store: the index table with the terms of each state, and the summaries of passivated entities.
 * {@code IndexTable} is the entry point.
 */
@NullMarked
package io.supervised.engine.jdbc.query;

import org.jspecify.annotations.NullMarked;
