/** An application whose state and rows commit in one transaction; packed as a library of the WAR. */
@NullMarked
package io.supervised.tck.ledger;

import org.jspecify.annotations.NullMarked;
