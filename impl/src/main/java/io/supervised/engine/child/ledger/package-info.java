/** The part of a child's record that is committed with its state: reminders, outgoing messages, and receipts of keyed calls and received messages. */
@NullMarked
package io.supervised.engine.child.ledger;

import org.jspecify.annotations.NullMarked;
