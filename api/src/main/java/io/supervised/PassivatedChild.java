package io.supervised;

import java.util.Optional;

/**
 * A child that exists, with its specification and state, but has no instance until its next call.
 *
 * @param name the child's name
 * @param bean the name of its bean; empty if a version of Supervised that did not record the bean has passivated it
 */
public record PassivatedChild(String name, Optional<String> bean) {}
