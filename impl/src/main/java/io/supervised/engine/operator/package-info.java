/** Wire types for the requests of the admin endpoint. Nodes exchange the qualified names of these classes, so the classes cannot move into an area. */
@NullMarked
package io.supervised.engine.operator;

import org.jspecify.annotations.NullMarked;
