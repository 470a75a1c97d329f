/** Extensions of JGroups: transport, discovery, membership and merging. */
@NullMarked
package io.supervised.engine.cluster.jgroups;

import org.jspecify.annotations.NullMarked;
