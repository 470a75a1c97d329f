/** Runs Supervised in Quarkus, whose container has CDI Lite only. */
@NullMarked
package io.supervised.cdi.quarkus;

import org.jspecify.annotations.NullMarked;
