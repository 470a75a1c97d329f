/** Connects the application's {@code @ClusterWide} events and their observers to the engine. */
@NullMarked
package io.supervised.cdi.broadcast;

import org.jspecify.annotations.NullMarked;
