/**
 * Integration points for application-provided infrastructure and for libraries built on Supervised.
 */
@NullMarked
package io.supervised.spi;

import org.jspecify.annotations.NullMarked;
