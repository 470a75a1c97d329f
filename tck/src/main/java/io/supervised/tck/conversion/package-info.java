/** An application that has one bean both as an EJB and as a supervised bean. */
@NullMarked
package io.supervised.tck.conversion;

import org.jspecify.annotations.NullMarked;
