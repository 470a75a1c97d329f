/**
 * The adapter to JGroups and Infinispan: members, messages, the consistent hash and replicated data, in terms of the core.
 *
 * <p>This package exposes no type of either library, and makes no decisions.
 */
@NullMarked
package io.supervised.engine.cluster;

import org.jspecify.annotations.NullMarked;
