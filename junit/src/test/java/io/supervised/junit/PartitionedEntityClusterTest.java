package io.supervised.junit;

@SupervisedCluster(
    discovery = false,
    beans = EntityClusterTest.Account.class,
    settings = {"supervised.segments=16", "supervised.registry=distributed"})
class PartitionedEntityClusterTest extends EntityClusterTest {}
