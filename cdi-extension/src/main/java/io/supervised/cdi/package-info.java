/**
 * The CDI portable extension: finds supervised beans, provides stubs for them, and starts and stops the node with the container.
 *
 * <p>Each container has one extension instance and one node; nothing is kept in static fields.
 */
@NullMarked
package io.supervised.cdi;

import org.jspecify.annotations.NullMarked;
