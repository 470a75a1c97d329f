package io.supervised.engine.codec;

/**
 * The rules that extend Java serialization to further objects, and restrict the classes that it accepts.
 *
 * @param allowed the classes that may be written and read
 * @param records decomposes records that are not serializable
 * @param references converts child references
 * @param loader loads the classes of the application
 */
record CodecContext(
    AllowList allowed, RecordTypes records, References references, ClassLoader loader) {}
