/**
 * Reads the application's class files. {@link io.supervised.cdi.hazard.CodeInspection} finds code that bypasses a stub or a
 * unit of work during the deployment. An inspection may refuse code, but never decides what commits.
 */
@NullMarked
package io.supervised.cdi.hazard;

import org.jspecify.annotations.NullMarked;
