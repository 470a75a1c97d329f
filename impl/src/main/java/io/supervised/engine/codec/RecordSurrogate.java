package io.supervised.engine.codec;

import java.io.Serializable;
import org.jspecify.annotations.Nullable;

/**
 * The serial form of a record or plain object that is not serializable.
 *
 * @param shape describes the values; shared by all records of a class within a stream
 * @param values of the components
 */
@SuppressWarnings({
  "ArrayRecordComponent", // written and read, never compared
  "serial" // each element was checked or has a surrogate too
})
record RecordSurrogate(RecordShape shape, @Nullable Object[] values) implements Serializable {}
