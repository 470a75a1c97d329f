package io.supervised.event;

import io.supervised.ClusterNode;
import io.supervised.Token;

/**
 * Identifies the activation to which a child lifecycle event refers.
 *
 * @param name the child's name
 * @param bean the name of its bean
 * @param node the node of the activation
 * @param token the fencing token of the activation
 */
public record ChildEvent(String name, String bean, ClusterNode node, Token token) {}
