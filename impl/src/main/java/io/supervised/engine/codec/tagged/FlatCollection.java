package io.supervised.engine.codec.tagged;

import org.jspecify.annotations.Nullable;

/**
 * A collection or map of immutable values on its way through a call.
 *
 * @param type the number of its class on the wire
 * @param values its elements, or keys and values in turn
 */
@SuppressWarnings("ArrayRecordComponent") // never compared
public record FlatCollection(int type, @Nullable Object[] values) {}
