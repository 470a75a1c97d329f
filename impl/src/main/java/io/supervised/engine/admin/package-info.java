/**
 * Lets operators monitor and manage a cluster through the HTTP endpoint of any node: the admin page, the HTTP API, the command line and
 * backups. Only the root package uses this area; {@code AdminWiring} and {@code MaintenanceWiring} connect it to a node.
 *
 * <p>{@code AdminEndpoint} opens the server. {@code AdminRoutes} and the other {@code *Routes} classes list the routes, whose answers are
 * records with the JSON members as components. {@code EventRecorder} keeps the cluster's events in {@code RecentEvents}. The subpackages
 * hold the server, access control and rendering ({@code http}), the requests to other nodes and their execution there ({@code operator}),
 * the routes of entities ({@code entity}), backup and restore ({@code backup}), and the command line ({@code cli}), which {@code
 * AdminCommand} runs as a client in its own process.
 *
 * <p>The code runs on these threads:
 *
 * <ul>
 *   <li>{@code supervised-admin} threads run the routes, one thread for each request, and may block. One more disconnects stalled clients.
 *   <li>{@code supervised-parked} threads retry or discard the parked deliveries of many children, for the duration of that request.
 *   <li>The node's callback threads execute the requests of other nodes in {@code LocalOperator}, even if this node has no endpoint.
 *   <li>The node's {@code events} thread runs {@code EventRecorder}.
 * </ul>
 *
 * <p>To follow a behaviour, read these classes in order:
 *
 * <ul>
 *   <li>Pause of a timer: {@code admin.TimerRoutes}, {@code operator.TimerOperations}, {@code registrar.TimerPauseChange},
 *       {@code bean.TimerPause}.
 *   <li>Backup (docs/internals/design/storage.md#backups): {@code backup.ClusterBackup}, {@code backup.ClusterCut},
 *       {@code operator.WriteRecorder}, {@code backup.ChildExporter}, {@code backup.RestoreRun},
 *       {@code backup.ClusterPause}, {@code hosting.RestorePause}, {@code registrar.SegmentRestore}.
 * </ul>
 */
@NullMarked
package io.supervised.engine.admin;

import org.jspecify.annotations.NullMarked;
