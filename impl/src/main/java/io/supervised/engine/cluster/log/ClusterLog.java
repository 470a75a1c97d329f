package io.supervised.engine.cluster.log;

import io.supervised.NotExecutedException;
import io.supervised.StartupException;
import io.supervised.engine.base.text.DurationText;
import io.supervised.engine.cluster.peer.NodePorts;
import java.lang.invoke.MethodHandles;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Set;
import org.jboss.logging.BasicLogger;
import org.jboss.logging.Logger;
import org.jboss.logging.annotations.Cause;
import org.jboss.logging.annotations.FormatWith;
import org.jboss.logging.annotations.LogMessage;
import org.jboss.logging.annotations.Message;
import org.jboss.logging.annotations.MessageLogger;
import org.jspecify.annotations.Nullable;

/** Messages about the data grid. {@code message-ranges.txt} lists the ids. */
@MessageLogger(projectCode = "SUPV", length = 5)
public interface ClusterLog extends BasicLogger {

  ClusterLog LOG =
      Logger.getMessageLogger(MethodHandles.lookup(), ClusterLog.class, "io.supervised.cluster");

  @Message(id = 202, value = "The node could not connect to cluster '%s' from %s: %s")
  StartupException notConnected(
      String cluster, NodePorts ports, String reason, @Cause @Nullable Throwable cause);

  @Message(
      id = 203,
      value = "Infinispan uses the channel '%s' instead of the one that the node created, so the"
          + " node cannot start. Check that no other Infinispan version is on the class path")
  StartupException foreignChannel(String other);

  @LogMessage(level = Logger.Level.WARN)
  @Message(
      id = 206,
      value = "Connecting to cluster '%s' from %s timed out after %s (attempt %d of %d); a member"
          + " may have failed during the join. If all attempts fail, raise"
          + " supervised.node.start-timeout")
  void connectTimedOut(
      String cluster,
      NodePorts ports,
      @FormatWith(DurationText.class) Duration timeout,
      int attempt,
      int of);

  @LogMessage(level = Logger.Level.WARN)
  @Message(id = 205, value = "The node did not stop cleanly: %s")
  void uncleanStop(String what, @Cause Throwable cause);

  @LogMessage(level = Logger.Level.WARN)
  @Message(
      id = 209,
      value = "Infinispan is on the class path more than once; %s is used, but classes may be"
          + " loaded from the other copies. Remove all but one of %s")
  void severalGridLibraries(String found, List<String> copies);

  @Message(
      id = 210,
      value = "The @DataGrid bean is a %s, loaded by %s. It must be an unproxied"
          + " EmbeddedCacheManager from the Infinispan that Supervised uses. Produce a"
          + " DefaultCacheManager with the scope @Dependent or @Singleton, and keep one"
          + " Infinispan on the class path")
  StartupException notACacheManager(String type, String loader);

  @Message(
      id = 211,
      value = "The cache manager '%s' of the @DataGrid bean is not clustered. Configure a transport"
          + " (GlobalConfigurationBuilder.defaultClusteredBuilder()), or remove the bean so that"
          + " the node starts its own cache manager")
  StartupException localCacheManager(String manager);

  @Message(
      id = 212,
      value = "The cache manager of the @DataGrid bean needs its own JGroups channel for remote"
          + " calls, but uses %s. Configure a JGroups stack for it, or remove the bean so that"
          + " the node starts its own cache manager")
  StartupException otherTransport(String transport);

  @Message(
      id = 213,
      value = "The cache manager of the @DataGrid bean already has a cache '%s', which another node"
          + " of cluster '%s' uses. Use a separate cache manager for each node in a JVM, or a"
          + " different supervised.cluster.name")
  StartupException cacheTaken(String cache, String cluster);

  @Message(
      id = 214,
      value = "The cache manager of the @DataGrid bean did not discover those of %s within %s,"
          + " although these nodes are members of cluster '%s'; its view is %s. Configure all"
          + " cache managers with the same cluster name and with JGroups stacks that discover"
          + " each other")
  StartupException gridsNotConnected(
      Set<String> members,
      @FormatWith(DurationText.class) Duration timeout,
      String cluster,
      List<?> present);

  @Message(
      id = 215,
      value = "The cache manager '%s' of the @DataGrid bean has stopped (%s). Provide one that is"
          + " running or not yet started, and stop it after the node")
  StartupException stoppedCacheManager(String manager, Enum<?> status);

  @Message(
      id = 216,
      value =
          "Cluster '%s' refused the node: supervised.segments is %d and supervised.registry is %s here, but the"
              + " cluster has %d and %s. Give this node the cluster's values, and start it again")
  StartupException registrySettingsDiffer(
      String cluster, int segments, String registry, int segmentsThere, String registryThere);

  @Message(
      id = 217,
      value = "No replica has answered a read within %s. If this persists, check the network"
          + " between the nodes")
  String readTimedOut(@FormatWith(DurationText.class) Duration timeout);

  @LogMessage(level = Logger.Level.WARN)
  @Message(
      id = 218,
      value = "Merging the replicas of %s failed and is being retried; writes wait until it"
          + " succeeds. If this persists, check these nodes and the network between them")
  void mergeFailed(List<?> members, @Cause Throwable cause);

  @LogMessage(level = Logger.Level.INFO)
  @Message(
      id = 7900,
      value =
          "The evicted nodes %s return to the data grid as empty members, and receive its entries by state transfer. Writes continue meanwhile")
  void joiningEmpty(Collection<?> nodes);

  @LogMessage(level = Logger.Level.WARN)
  @Message(
      id = 7901,
      value =
          "This node returned to the data grid as an empty member, but the others have failed during the transfer or may lack its writes."
              + " It has restored its previous copy of %d entries, except where it has received newer ones. Check the states that changed while it was away")
  void copyRestored(long entries);

  @LogMessage(level = Logger.Level.ERROR)
  @Message(
      id = 7902,
      value =
          "%d restored entries have not reached the other nodes, so only this node has them. It keeps trying. Keep it running, and check its connections to the others")
  void copyNotShared(long entries);

  @LogMessage(level = Logger.Level.INFO)
  @Message(
      id = 7903,
      value =
          "Comparison %d of the replicas of %s took %d ms and left %d entries to verify. Writes wait until none is left")
  void mergeProgress(int pass, List<?> members, long millis, int differing);

  @LogMessage(level = Logger.Level.INFO)
  @Message(
      id = 7907,
      value =
          "This node has received the entries of the nodes that continued without it, and has dropped its previous copy of %d entries."
              + " As after a crash, its changes that were never acknowledged are gone")
  void copyDropped(long entries);

  @LogMessage(level = Logger.Level.INFO)
  @Message(
      id = 7905,
      value =
          "Partitions of the application's data grid have merged. This node writes its %d entries to the other nodes, except where they have newer ones."
              + " Returning and new nodes start no child until then")
  void sharingAfterMerge(long entries);

  @LogMessage(level = Logger.Level.WARN)
  @Message(
      id = 7906,
      value =
          "All nodes with a complete copy of the registry have left this node's data grid during a state transfer."
              + " If none of them returns, and no store has their entries, check the states of the children")
  void sourcesLeft();

  @Message(
      id = 7904,
      value =
          "The data grid is merging the replicas of separate partitions, and acknowledges no write until they agree."
              + " If this persists, check the log of its coordinator and the network between the nodes")
  String merging();

  @Message(
      id = 7908,
      value =
          "The nodes at %s are no members, and may have acknowledged changes that the members lack, so no child runs. %s")
  String dataOnEvictedNodes(List<NodePorts> nodes, String advice);

  @LogMessage(level = Logger.Level.WARN)
  @Message(
      id = 7909,
      value =
          "This node has not caught up with the other members for %d s, and runs no child until then. Unless a large"
              + " state transfer is in progress, check the connections of the data grid. This node may have changes that"
              + " the others lack, so before a restart see 'Restart a node safely' in cluster.md")
  void notCaughtUp(long seconds);

  @Message(id = 207, value = "The node cannot send calls over the channel of the data grid: %s")
  StartupException noCallChannel(String reason, @Cause Throwable cause);

  @Message(
      id = 2750,
      value = "The Infinispan jars have incompatible versions: %s. Use %s for all of them: import"
          + " io.supervised:supervised-bom before other BOMs, such as that of Quarkus")
  StartupException mismatched(String jars, String version);

  @Message(
      id = 2751,
      value = "Supervised cannot run with %s %s, found in %s. Use version %s: import"
          + " io.supervised:supervised-bom before other BOMs, or move the application's own copy"
          + " to another archive")
  StartupException unsupportedLibrary(
      String library, String found, List<String> copies, String supported);

  @Message(
      id = 2752,
      value = "The data grid does not link with Infinispan %s and JGroups %s: %s. Use the versions"
          + " that io.supervised:supervised-bom selects")
  StartupException incompatibleLibraries(
      String infinispan, String jgroups, String reason, @Cause Throwable cause);

  @LogMessage(level = Logger.Level.INFO)
  @Message(
      id = 7120,
      value =
          "This node has replaced %d connections to other nodes so far, because the delivery of a message blocked their threads."
              + " No message is lost, but calls are delayed. If the number keeps rising, check the load and the pauses of this node")
  void connectionsReplaced(long count);

  @Message(
      id = 7503,
      value =
          "This node cannot read the data grid: %s. It may be shutting down, or cut off from other nodes. Retry later, or on another node")
  NotExecutedException gridUnreadable(String reason, @Cause Throwable cause);

  @LogMessage(level = Logger.Level.WARN)
  @Message(
      id = 2753,
      value =
          "JGroups cannot run with the digits of the default locale %s, so the JVM now formats with"
              + " %s. Pass a locale wherever the application needs its own digits, and start the JVM with"
              + " -Duser.extensions=u-nu-latn")
  void digitsReplaced(String found, String replacement);
}
