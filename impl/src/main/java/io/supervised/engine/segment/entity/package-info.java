/**
 * The holder's decisions about the life of an entity: whether a stored one exists, when it expires, and how it is passivated and deleted. Other
 * children that start on demand or have durable events take the same ways.
 */
@NullMarked
package io.supervised.engine.segment.entity;

import org.jspecify.annotations.NullMarked;
