/**
 * Integration points for application-provided infrastructure and for libraries built on Supervised.
 *
 * <p>Some interfaces say that only Supervised implements them. Applications and libraries may implement all others, such as {@link
 * io.supervised.spi.ValueAdapter}, and no release adds an abstract method to those.
 */
@NullMarked
package io.supervised.spi;

import org.jspecify.annotations.NullMarked;
