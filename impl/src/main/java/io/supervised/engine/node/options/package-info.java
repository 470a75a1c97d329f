/**
 * The settings of a node.
 *
 * <p>{@link io.supervised.engine.node.options.Configuration} holds them all; each part belongs to the package that it configures.
 */
@NullMarked
package io.supervised.engine.node.options;

import org.jspecify.annotations.NullMarked;
