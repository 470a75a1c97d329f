package io.supervised.engine.cluster.jgroups;

import io.supervised.engine.cluster.peer.LocalDiscovery;
import io.supervised.engine.cluster.peer.NodePorts;
import java.time.Duration;
import org.jgroups.JChannel;
import org.jgroups.conf.ProtocolStackConfigurator;
import org.jgroups.protocols.TP;
import org.jgroups.protocols.pbcast.GMS;

/** A channel that joins while no other node of this machine does, so that it finds the coordinator if there is one. The rest of their starts overlaps. */
final class GatedChannel extends JChannel {

  private final LocalDiscovery discovery;
  private final Duration gateTimeout;

  GatedChannel(ProtocolStackConfigurator stack, LocalDiscovery discovery, Duration gateTimeout)
      throws Exception {
    super(stack);
    this.discovery = discovery;
    this.gateTimeout = gateTimeout;
  }

  @Override
  public synchronized JChannel connect(String cluster) throws Exception {
    TP transport = getProtocolStack().getTransport();
    NodePorts self =
        new NodePorts(transport.getBindAddress().getHostAddress(), transport.getBindPort());
    return discovery.runExclusively(gateTimeout, () -> {
      getProtocolStack()
          .<GMS>findProtocol(GMS.class)
          .setJoinTimeout(GroupChannel.joinTimeoutMillis(discovery.hasOtherListener(self)));
      return super.connect(cluster);
    });
  }
}
