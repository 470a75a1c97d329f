/**
 * <b>Internal:</b> the entities that own a queue and hold its pages, and the link by which a node reaches them. The names of their
 * kept fields and the signatures of their methods are stored and wire formats.
 */
@Library
@NullMarked
package io.supervised.job.owner;

import io.supervised.spi.Library;
import org.jspecify.annotations.NullMarked;
