/**
 * The operations that users perform on children from any node: start, stop, restart and move.
 *
 * <p>{@link io.supervised.engine.segment.command.ChildOperations} begins an operation;
 * {@link io.supervised.engine.segment.command.RegistrarClient} sends it to the holder of the name's segment.
 */
@NullMarked
package io.supervised.engine.segment.command;

import org.jspecify.annotations.NullMarked;
