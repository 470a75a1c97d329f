package io.supervised.engine.cluster.patch;

import static org.assertj.core.api.Assertions.assertThat;

import org.infinispan.commons.marshall.Marshaller;
import org.infinispan.configuration.global.GlobalConfigurationBuilder;
import org.infinispan.distribution.ch.impl.DefaultConsistentHash;
import org.infinispan.distribution.ch.impl.TopologyAwareConsistentHashFactory;
import org.infinispan.factories.GlobalComponentRegistry;
import org.infinispan.factories.KnownComponentNames;
import org.infinispan.manager.DefaultCacheManager;
import org.infinispan.remoting.transport.Address;
import org.junit.jupiter.api.Test;

class SoleOwnerTest {

  @Test
  void the_hash_of_the_last_node_can_be_merged_by_another_one() throws Exception {
    TopologyAwareConsistentHashFactory factory = new TopologyAwareConsistentHashFactory();
    Address last = Address.random("last");
    try (DefaultCacheManager local = new DefaultCacheManager(
        new GlobalConfigurationBuilder().nonClusteredDefault().build())) {
      Marshaller wire = GlobalComponentRegistry.of(local)
          .getComponent(Marshaller.class, KnownComponentNames.INTERNAL_MARSHALLER);
      DefaultConsistentHash received = (DefaultConsistentHash) wire.objectFromByteBuffer(
          wire.objectToByteBuffer(MergeStrategy.ownedBy(last, factory, 3, 8)));

      assertThat(factory.union(received, received).getMembers()).containsExactly(last);
    }
  }
}
