/**
 * What the kernel knows of the application's databases: their roles, the checks of {@code SharedDatabase}, and the meaning of a driver's
 * exceptions. It has no SQL; the area {@code jdbc} implements its interface.
 */
@NullMarked
package io.supervised.engine.base.database;

import org.jspecify.annotations.NullMarked;
