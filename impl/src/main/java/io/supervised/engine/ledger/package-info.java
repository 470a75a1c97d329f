/** Wire types for pending deliveries. Nodes exchange the qualified names of these classes, so the classes cannot move into an area. */
@NullMarked
package io.supervised.engine.ledger;

import org.jspecify.annotations.NullMarked;
