package io.supervised.engine.cluster.jgroups;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jgroups.conf.ProtocolConfiguration;
import org.jgroups.conf.ProtocolStackConfigurator;
import org.jgroups.conf.XmlConfigurator;
import org.jgroups.protocols.FD_SOCK2;
import org.jgroups.protocols.MERGE3;
import org.jgroups.protocols.TCP;
import org.jgroups.protocols.TCPPING;
import org.jgroups.protocols.VERIFY_SUSPECT2;
import org.jgroups.protocols.pbcast.GMS;
import org.jgroups.stack.Protocol;

/**
 * A stack whose attributes are those of its XML, whatever the system properties {@code jgroups.*} say: these are meant for
 * channels that the application has of its own.
 *
 * <p>Can be removed once JGroups can ignore system properties for one channel, and no protocol needs a replacement.
 */
public record FixedStack(List<ProtocolConfiguration> protocols)
    implements ProtocolStackConfigurator {

  /** What is ours instead of the protocols that the XML names. */
  private static final Map<Class<? extends Protocol>, Class<? extends Protocol>> OURS = Map.of(
      TCP.class,
      GridTransport.class,
      TCPPING.class,
      GridDiscovery.class,
      MERGE3.class,
      SplitDetector.class,
      FD_SOCK2.class,
      SocketFailureDetector.class,
      VERIFY_SUSPECT2.class,
      SuspectVerifier.class,
      GMS.class,
      GridMembership.class);

  public static FixedStack of(String xml) throws IOException {
    ByteArrayInputStream bytes = new ByteArrayInputStream(xml.getBytes(StandardCharsets.UTF_8));
    return new FixedStack(XmlConfigurator.getInstance(bytes).getProtocolStack().stream()
        .<ProtocolConfiguration>map(Fixed::new)
        .toList());
  }

  /** The same without a protocol. */
  public FixedStack without(String protocol) {
    return new FixedStack(protocols.stream()
        .filter(each -> !each.getProtocolName().equals(protocol))
        .toList());
  }

  @Override
  public List<ProtocolConfiguration> getProtocolStack() {
    return protocols;
  }

  @Override
  public String getProtocolStackString() {
    return protocols.toString();
  }

  /**
   * JGroups takes an attribute out once it has set it, sets the address of the transport twice, and asks system properties for
   * what it does not find. So it is given a copy each time.
   */
  private static final class Fixed extends ProtocolConfiguration {

    Fixed(ProtocolConfiguration written) {
      super(written.getProtocolName(), written.getProperties(), written.getClassLoader());
    }

    @Override
    public Map<String, String> getProperties() {
      return new HashMap<>(super.getProperties());
    }

    @Override
    public Class<? extends Protocol> loadProtocolClass(Class<?> loading) throws Exception {
      Class<? extends Protocol> written = super.loadProtocolClass(loading);
      return OURS.getOrDefault(written, written);
    }
  }
}
