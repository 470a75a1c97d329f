/** Keeps two applications from sharing a cluster or a store by mistake. */
@NullMarked
package io.supervised.engine.node.application;

import org.jspecify.annotations.NullMarked;
