package io.supervised.engine.registry.replica;

import static io.supervised.engine.registry.replica.ReplicaChannel.toAll;

import io.supervised.engine.core.member.GridView;
import io.supervised.engine.core.replica.InSyncTable;
import io.supervised.engine.core.replica.ReplicaPeers;
import io.supervised.engine.core.replica.WriteRule;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.function.Predicate;

/**
 * Sends the requests of one round.
 *
 * @param awaited false once the round's view is outdated
 */
record RemoteReplicas(
    ReplicaContext context, ReplicaChannel channel, StoreReload store, Predicate<UUID> awaited)
    implements ReplicaPeers {

  @Override
  public Map<UUID, Report> prepare(Set<UUID> nodes, long ballot) {
    return channel.ask(ReplicaRequest.PREPARE, toAll(nodes, ballot), awaited);
  }

  @Override
  public boolean hasQuorum(GridView view) {
    return WriteRule.mayRecordReplicas(context.state().get(), view);
  }

  @Override
  public boolean record(InSyncTable table) {
    return channel.confirm(ReplicaRequest.RECORD, toAll(table.view().members(), table), awaited);
  }

  @Override
  public boolean activate(InSyncTable table) {
    return channel.confirm(
        ReplicaRequest.ACTIVATE, toAll(table.view().members(), table.ballot()), awaited);
  }

  @Override
  public Map<UUID, Map<Integer, Digest>> digests(Map<UUID, Set<Integer>> segments) {
    return channel.ask(ReplicaRequest.DIGESTS, segments, awaited);
  }

  @Override
  public boolean push(Map<UUID, Set<Integer>> segments) {
    return channel.confirm(ReplicaRequest.PUSH, segments, awaited);
  }

  @Override
  public boolean reload(Set<Integer> segments) {
    return store.reload(segments);
  }
}
