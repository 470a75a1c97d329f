/**
 * The application API of Supervised. Start with {@link io.supervised.SupervisedEntity}, {@link
 * io.supervised.Keep} and {@link io.supervised.Entities} for business objects, and with {@link
 * io.supervised.Supervised} for singletons. The overview lists the ten essential types.
 *
 * <p>Some interfaces say that only Supervised implements them. Applications may implement all others, such as {@link
 * io.supervised.Stateful}, and no release adds an abstract method to those.
 *
 * <p>This package does not depend on the clustering implementation.
 */
@NullMarked
package io.supervised;

import org.jspecify.annotations.NullMarked;
