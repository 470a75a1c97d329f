/**
 * Stubs: instances of an application type that pass each call to a {@link io.supervised.engine.base.stub.StubHandler}. They
 * implement injected references, references by name and the recording of a single call.
 *
 * <p>The package needs neither CDI nor a bytecode library: a class is stubbed by a generated subclass, an interface by
 * {@code java.lang.reflect.Proxy}.
 */
@NullMarked
package io.supervised.engine.base.stub;

import org.jspecify.annotations.NullMarked;
