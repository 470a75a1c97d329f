/**
 * Encodes the arguments, results and exceptions of calls: common values in a short form, all others by field or by Java
 * serialization.
 *
 * <p>Decoding instantiates only the classes that the signatures of supervised beans name, JDK values and collections,
 * and configured classes.
 */
@NullMarked
package io.supervised.engine.codec;

import org.jspecify.annotations.NullMarked;
