/**
 * The operations that users perform on children from any node: start, stop, restart and move.
 *
 * <p>{@link io.supervised.engine.operation.ChildOperations} begins an operation;
 * {@link io.supervised.engine.operation.RegistrarClient} sends it to the holder of the name's segment.
 */
@NullMarked
package io.supervised.engine.operation;

import org.jspecify.annotations.NullMarked;
