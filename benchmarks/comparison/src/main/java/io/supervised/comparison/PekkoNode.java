package io.supervised.comparison;

import com.typesafe.config.ConfigFactory;
import java.util.concurrent.TimeUnit;
import java.util.stream.StreamSupport;
import org.apache.pekko.actor.ActorSystem;
import org.apache.pekko.actor.CoordinatedShutdown;
import org.apache.pekko.cluster.Cluster;
import org.apache.pekko.cluster.MemberStatus;

/** A member of a Pekko cluster on the loopback interface, with the split brain resolver. */
record PekkoNode(ActorSystem system) {
  private static final int PORT = 19_500;

  /** Starts the node of this number with further settings, and does not wait for the others. */
  static PekkoNode start(int node, String settings) {
    String common = """
        pekko.loglevel = WARNING
        pekko.use-slf4j = off
        pekko.actor.provider = cluster
        pekko.remote.artery { transport = tcp, canonical.hostname = "127.0.0.1", canonical.port = %d }
        pekko.cluster.seed-nodes = ["pekko://comparison@127.0.0.1:%d"]
        pekko.cluster.downing-provider-class = "org.apache.pekko.cluster.sbr.SplitBrainResolverProvider"
        pekko.cluster.jmx.enabled = off
        pekko.coordinated-shutdown { exit-jvm = off, run-by-jvm-shutdown-hook = off }
        """.formatted(PORT + node, PORT);
    return new PekkoNode(ActorSystem.create(
        "comparison", ConfigFactory.load(ConfigFactory.parseString(common + settings))));
  }

  void awaitMembers(int size) throws Exception {
    Waiting.until("a cluster of " + size, () -> membersUp() == size);
  }

  private long membersUp() {
    return StreamSupport.stream(Cluster.get(system).state().getMembers().spliterator(), false)
        .filter(member -> member.status().equals(MemberStatus.up()))
        .count();
  }

  void leave() throws Exception {
    CoordinatedShutdown.get(system)
        .runAll(CoordinatedShutdown.clusterLeavingReason())
        .toCompletableFuture()
        .get(2, TimeUnit.MINUTES);
  }
}
