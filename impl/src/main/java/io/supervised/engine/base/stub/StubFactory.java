package io.supervised.engine.base.stub;

/** Creates the stubs of one type. */
@FunctionalInterface
interface StubFactory {

  Object create(StubHandler handler);
}
