package io.supervised.engine.codec;

import java.io.Serializable;

/** Replaces the cause in the serial form of a throwable, because the cause is serialized separately. */
record CauseSurrogate() implements Serializable {}
