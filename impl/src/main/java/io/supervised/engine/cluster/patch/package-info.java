/**
 * Corrections of Infinispan and JGroups. Each class states the upstream behaviour that it corrects, and when it can be removed. They extend
 * internal classes or use reflection, so they work only with the versions that {@link io.supervised.engine.cluster.patch.LibraryCheck} accepts.
 *
 * <ul>
 *   <li>JGroups: {@code FixedStack} replaces the standard protocols with {@code GridTransport}, {@code GridDiscovery}, {@code SplitDetector},
 *       {@code SocketFailureDetector}, {@code SuspectVerifier}, {@code GridMembership} and {@code UnicastCredits}. {@code DirectDelivery}
 *       saves a thread switch, and {@code ReusingBundler} and {@code GridUnicasts} save copies. {@code LatinDigits} lets it print numbers.
 *   <li>Infinispan's merges: {@code MergeStrategy}, {@code ConflictResolutionRetrier}, {@code SegmentChecksums} and
 *       {@code WriteTracking}.
 *   <li>Infinispan's topology changes: {@code StalledTopologyMonitor}, {@code PendingRequestRetrier}, {@code DepartedListeners},
 *       {@code BatchFailures}, {@code RemoteReader} and {@code InitialTransfer}.
 *   <li>Infinispan's data container: {@code EvictingContainer}.
 *   <li>Infinispan's threads: {@code PlatformThreads}.
 * </ul>
 *
 * <p>All reflection is in {@code PrivateField} and {@code InterceptedMethod}. {@code PatchLinkageTest} resolves those members and every override
 * against the libraries.
 *
 * <p>The classes run on the threads and timers of the libraries. Only {@code GridTransport} and {@code SocketFailureDetector} add threads, which
 * open connections.
 */
@NullMarked
package io.supervised.engine.cluster.patch;

import org.jspecify.annotations.NullMarked;
