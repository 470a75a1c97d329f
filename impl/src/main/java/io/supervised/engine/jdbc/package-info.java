/**
 * All SQL of the engine. The kernel does not know this area, and receives it through the configuration, as {@code SharedTable}, {@code
 * TransactionalRows}, {@code DerivedRows}, {@code NodeTable}, {@code TieBreaker} and {@code SharedDatabase}.
 *
 * <ul>
 *   <li>This package defines the {@code Tables}, and {@code TransactionRunner} runs all work on them. Each database has one subclass of
 *       {@code Dialect}, with the SQL in which it differs.
 *   <li>{@code table} is the store, with the archive of passivated children.
 *   <li>{@code query} is the index of entities, and {@code index} defines its keys.
 *   <li>{@code arbiter} has the tie-breaker and the table of nodes.
 * </ul>
 *
 * <p>The code runs on the threads of its callers, and uses threads of its own to limit the duration of a transaction.
 */
@NullMarked
package io.supervised.engine.jdbc;

import org.jspecify.annotations.NullMarked;
