/** The serialized state of a child as an opaque value, with the section that holds its ledger. */
@NullMarked
package io.supervised.engine.codec.snapshot;

import org.jspecify.annotations.NullMarked;
