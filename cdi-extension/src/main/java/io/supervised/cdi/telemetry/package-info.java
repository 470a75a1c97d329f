/** Optional OpenTelemetry, Micrometer and MicroProfile Health integration. */
@NullMarked
package io.supervised.cdi.telemetry;

import org.jspecify.annotations.NullMarked;
