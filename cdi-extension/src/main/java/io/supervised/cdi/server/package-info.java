/** Access to the contexts, executors and resources of the application server. */
@NullMarked
package io.supervised.cdi.server;

import org.jspecify.annotations.NullMarked;
