/**
 * Reads the application's class files. {@link io.supervised.cdi.hazard.CodeInspection} finds code that bypasses a stub or a
 * unit of work during the deployment, and {@link io.supervised.cdi.hazard.CodeDecisions} has all that an inspection decides
 * at run time.
 */
@NullMarked
package io.supervised.cdi.hazard;

import org.jspecify.annotations.NullMarked;
