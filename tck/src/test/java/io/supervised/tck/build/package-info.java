/** Checks that the build runs every test, and ends one that hangs. */
package io.supervised.tck.build;
