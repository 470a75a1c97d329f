/** Reports what a supervised bean expects from an EJB container, with the replacements. */
@NullMarked
package io.supervised.cdi.ejb;

import org.jspecify.annotations.NullMarked;
