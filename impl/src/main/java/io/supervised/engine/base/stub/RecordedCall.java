package io.supervised.engine.base.stub;

import java.lang.reflect.Method;
import org.jspecify.annotations.Nullable;

/**
 * A call that was recorded but not executed.
 *
 * @param method the method that was called
 * @param args the arguments as they were given, primitives boxed
 */
@SuppressWarnings(
    "ArrayRecordComponent") // passed from one recording to one sender; never compared or retained
public record RecordedCall(Method method, @Nullable Object[] args) {}
