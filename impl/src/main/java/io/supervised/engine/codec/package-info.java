/**
 * Converts the application's values to bytes and back: the arguments, results and exceptions of calls, and the states of children.
 *
 * <p>{@link io.supervised.engine.codec.Codec} is the entry point for calls. It writes common values in a short form, and all others
 * by field or by Java serialization. A state is a {@link io.supervised.engine.codec.snapshot.Snapshot}: {@code mapping.TreeBuilder} turns
 * objects into a self-describing tree, {@code tree.StateDocument} encodes the tree, and {@code mapping.TreeBinder} binds it to the
 * classes of the release that reads it. {@code adapter.Adapters} maps foreign classes to supported ones.
 * {@link io.supervised.engine.codec.allow.AllowList} restricts decoding to the classes that the
 * signatures of supervised beans name, JDK values and collections, and configured classes.
 *
 * <p>This area has no threads. A codec is thread-safe and runs on its caller's thread. It may run the application's constructors
 * and serialization methods, which can block.
 *
 * <p>To follow a behaviour, read these classes in order:
 *
 * <ul>
 *   <li>Values of a call: {@code codec.Codec}, {@code mapping.CallValues}.
 *   <li>Local copies of arguments and results: {@code codec.Codec}, {@code codec.ImmutabilityCheck},
 *       {@code codec.FieldFormat}, {@code tagged.FlatCollection}.
 * </ul>
 */
@NullMarked
package io.supervised.engine.codec;

import org.jspecify.annotations.NullMarked;
