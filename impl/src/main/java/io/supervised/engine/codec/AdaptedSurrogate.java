package io.supervised.engine.codec;

import java.io.Serializable;
import org.jspecify.annotations.Nullable;

/**
 * The serial form of a value that has an adapter.
 *
 * @param adapter the type of the adapter's shape
 */
@SuppressWarnings("serial") // the form was checked or has a surrogate too
record AdaptedSurrogate(String adapter, @Nullable Object form) implements Serializable {}
