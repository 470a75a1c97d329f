/** Wire types for problem lists. Nodes exchange the qualified names of these classes, so the classes cannot move into an area. */
@NullMarked
package io.supervised.engine.problem;

import org.jspecify.annotations.NullMarked;
