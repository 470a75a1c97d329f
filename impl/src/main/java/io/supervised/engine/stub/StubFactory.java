package io.supervised.engine.stub;

/** Creates the stubs of one type. */
@FunctionalInterface
interface StubFactory {

  Object create(StubHandler handler);
}
