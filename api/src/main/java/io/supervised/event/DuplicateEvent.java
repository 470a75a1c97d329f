package io.supervised.event;

import io.supervised.ClusterNode;
import io.supervised.Token;

/**
 * Describes a child that was active on two nodes during a network partition.
 *
 * @param name the child's name
 * @param bean the name of its bean
 * @param node the local node
 * @param stopped the token of the local activation, which is stopped
 * @param stays a lower bound for the token of the surviving activation; greater than
 *     {@code stopped}
 */
public record DuplicateEvent(
    String name, String bean, ClusterNode node, Token stopped, Token stays) {}
