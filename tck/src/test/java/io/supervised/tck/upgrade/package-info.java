/** Runs this version of the library beside the previous release, which is built from its commit. */
@NullMarked
package io.supervised.tck.upgrade;

import org.jspecify.annotations.NullMarked;
