package io.supervised.tck.cost;

import jakarta.annotation.PostConstruct;
import jakarta.annotation.PreDestroy;
import jakarta.enterprise.context.ApplicationScoped;
import org.infinispan.Cache;
import org.infinispan.configuration.cache.CacheMode;
import org.infinispan.configuration.cache.ConfigurationBuilder;
import org.infinispan.configuration.global.GlobalConfigurationBuilder;
import org.infinispan.manager.DefaultCacheManager;
import org.infinispan.remoting.transport.jgroups.JGroupsTransport;

/** All nodes count together, in a replicated cache of Infinispan. */
@ApplicationScoped
@SuppressWarnings("NullAway.Init") // set after the construction
public class CountInGrid implements VisitorCount {

  /** A TCP stack on the loopback interface. Infinispan's default TCP stack discovers members by multicast. */
  private static final String STACK = """
      <config xmlns="urn:org:jgroups">
        <TCP bind_addr="127.0.0.1" bind_port="${supervised.transport.port}" port_range="0"/>
        <RED/>
        <TCPPING initial_hosts="127.0.0.1[${supervised.transport.port}]" port_range="0"/>
        <MERGE3/>
        <FD_SOCK2 bind_addr="127.0.0.1"/>
        <FD_ALL3/>
        <VERIFY_SUSPECT2/>
        <pbcast.NAKACK2 use_mcast_xmit="false"/>
        <UNICAST3/>
        <pbcast.STABLE/>
        <pbcast.GMS print_local_addr="false" join_timeout="1s"/>
        <UFC/>
        <MFC/>
        <FRAG4/>
      </config>
      """;

  private DefaultCacheManager grid;
  private Cache<String, Long> visitors;

  /** The client proxy runs the constructor too, so a field initializer would start a second grid on the same port. */
  @PostConstruct
  void begin() {
    GlobalConfigurationBuilder global = GlobalConfigurationBuilder.defaultClusteredBuilder();
    global.transport().addProperty(JGroupsTransport.CONFIGURATION_XML, STACK);
    grid = new DefaultCacheManager(global.build());
    grid.defineConfiguration(
        "visitors",
        new ConfigurationBuilder().clustering().cacheMode(CacheMode.REPL_SYNC).build());
    visitors = grid.getCache("visitors");
  }

  @Override
  public long next() {
    return visitors.merge("all", 1L, Long::sum);
  }

  @PreDestroy
  void end() {
    grid.stop();
  }
}
