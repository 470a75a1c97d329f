/** What calls know about where children run: the cluster, and the children of this node. */
@NullMarked
package io.supervised.engine.call.location;

import org.jspecify.annotations.NullMarked;
