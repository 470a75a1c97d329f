/** The JGroups channel of a node, and what it plugs into the public extension points: forks for frames, sockets and the merge policy. */
@NullMarked
package io.supervised.engine.cluster.jgroups;

import org.jspecify.annotations.NullMarked;
