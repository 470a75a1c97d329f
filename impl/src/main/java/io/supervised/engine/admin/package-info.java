/**
 * The admin endpoint: what runs where, why, and what can be done about it, by HTTP.
 *
 * <p>{@link io.supervised.engine.admin.AdminRoutes} lists the routes. {@link io.supervised.engine.admin.AdminReports} answers read requests, and
 * {@link io.supervised.engine.admin.AdminActions} executes write requests.
 */
@NullMarked
package io.supervised.engine.admin;

import org.jspecify.annotations.NullMarked;
