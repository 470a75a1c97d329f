/**
 * The same work for Supervised and for others, each node in a process of its own. {@code Comparison} lets the {@code row.Row}s be measured on a
 * {@code Cluster} of each {@code Product}; what a node does for that is in {@code NodeMain}, and how a product does it in its {@code
 * Contender}.
 */
@NullMarked
package io.supervised.comparison;

import org.jspecify.annotations.NullMarked;
