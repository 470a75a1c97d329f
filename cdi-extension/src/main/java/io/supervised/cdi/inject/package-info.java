/** Injection of stubs, child references and child contexts. */
@NullMarked
package io.supervised.cdi.inject;

import org.jspecify.annotations.NullMarked;
