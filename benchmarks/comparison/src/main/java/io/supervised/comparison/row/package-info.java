/** The rows of the comparison. Each {@code Row} measures some figures on a {@code Cluster} of each product. */
@NullMarked
package io.supervised.comparison.row;

import org.jspecify.annotations.NullMarked;
