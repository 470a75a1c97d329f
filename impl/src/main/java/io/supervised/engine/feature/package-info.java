/**
 * The capabilities that are built on the supervisor: queries, unique values, units of work and watches. Each attaches
 * itself to the components that {@code FeatureWiring} passes to it, and no lower area names its classes. Units use
 * unique values, which use queries.
 *
 * <p>Their code runs on the threads of the calls and segments that it serves. Only watches have a thread,
 * {@code watch}.
 */
@NullMarked
package io.supervised.engine.feature;

import org.jspecify.annotations.NullMarked;
