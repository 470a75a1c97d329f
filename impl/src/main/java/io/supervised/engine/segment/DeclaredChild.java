package io.supervised.engine.segment;

import io.supervised.engine.registry.StoredSpec;

/**
 * A child that starts automatically because its bean declares it.
 *
 * @param spec the specification that the bean declares
 * @param index number among the bean's instances, from 0
 */
public record DeclaredChild(String name, StoredSpec spec, int index) {}
