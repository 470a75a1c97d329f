/** The event loop that runs the core, with its clock and the tie-breaker's answers, and the gates that publish its lease and format level. */
@NullMarked
package io.supervised.engine.node.loop;

import org.jspecify.annotations.NullMarked;
