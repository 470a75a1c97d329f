/** The HTTP server of the admin endpoint: routing, access control, time limits and response formats. It knows no particular route. */
@NullMarked
package io.supervised.engine.admin.http;

import org.jspecify.annotations.NullMarked;
