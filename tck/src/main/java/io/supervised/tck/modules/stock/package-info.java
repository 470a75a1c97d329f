/** The EJB jar of an EAR with several modules. */
@NullMarked
package io.supervised.tck.modules.stock;

import org.jspecify.annotations.NullMarked;
