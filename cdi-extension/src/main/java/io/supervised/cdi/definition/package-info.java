/** Reads the definition of a supervised bean from its annotations. */
@NullMarked
package io.supervised.cdi.definition;

import org.jspecify.annotations.NullMarked;
