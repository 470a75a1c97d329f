package io.supervised.engine.base.stub;

import org.jspecify.annotations.Nullable;

/**
 * The call of a lambda that has a value.
 *
 * @param ignoresResult whether the value of the lambda is {@code ownValue}, and not the result of the call
 */
public record RecordedQuery(
    RecordedCall call, boolean ignoresResult, @Nullable Object ownValue) {}
