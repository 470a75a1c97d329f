/**
 * The CDI portable extension: finds supervised beans, provides stubs for them, and starts and stops the node with the container.
 *
 * <p>Each container has one extension instance and one node; nothing is kept in static fields.
 *
 * <p>To follow a behaviour, read these classes in order:
 *
 * <ul>
 *   <li>Users and roles: {@code context.IdentityLookup}, {@code context.ThreadIdentity}, {@code context.RoleRules}.
 *   <li>Retries in a unit, and unsafe code: {@code repetition.RunInterceptors}, {@code repetition.InterceptedCall},
 *       {@code repetition.RunArguments}, {@code hazard.CodeInspection}.
 *   <li>Quarkus: {@code quarkus.QuarkusExtension}, {@code SupervisedRuntime}.
 *   <li>A metric: {@code telemetry.Metric}, {@code telemetry.NodeMetrics}.
 * </ul>
 */
@NullMarked
package io.supervised.cdi;

import org.jspecify.annotations.NullMarked;
