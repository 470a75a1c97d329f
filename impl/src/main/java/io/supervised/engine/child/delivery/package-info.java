/** Delivers the reminders, reliable messages and durable events in a child's ledger, and recognizes duplicates by their receipts. */
@NullMarked
package io.supervised.engine.child.delivery;

import org.jspecify.annotations.NullMarked;
