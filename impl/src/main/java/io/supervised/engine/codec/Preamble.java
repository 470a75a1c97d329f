package io.supervised.engine.codec;

import java.io.Serializable;

/**
 * Precedes objects of a stream that are no values of their own. Java serialization calls {@code writeReplace} before it consults the
 * stream, which therefore recognizes such an object of an adapted class only if it is written alone. Later references find its surrogate.
 */
record Preamble(int objects) implements Serializable {}
