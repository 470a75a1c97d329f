/** The nodes of a cluster as values: their identities, addresses and settings, and the epoch that lists the members. */
@NullMarked
package io.supervised.engine.core.member;

import org.jspecify.annotations.NullMarked;
