package io.supervised.engine.child.bean;

import io.supervised.Strategy;

/**
 * The position of a bean's children in a group.
 *
 * @param strategy how the end of one child affects the others; the same for all beans of the group
 * @param order children with a lower value start first; the bean name breaks ties
 */
public record GroupPosition(String group, Strategy strategy, int order) {}
