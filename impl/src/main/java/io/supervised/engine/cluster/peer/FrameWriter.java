package io.supervised.engine.cluster.peer;

import io.supervised.engine.base.wire.WireOutput;
import io.supervised.engine.core.member.Address;
import io.supervised.engine.core.member.ClusterSettings;
import io.supervised.engine.core.member.Epoch;
import io.supervised.engine.core.member.EpochRecord;
import io.supervised.engine.core.member.EpochRecord.Enrolled;
import io.supervised.engine.core.member.Member;
import io.supervised.engine.core.member.NodeId;
import io.supervised.engine.core.message.GrantId;
import io.supervised.engine.core.message.Message.Rival;
import io.supervised.engine.core.message.Proposal;
import org.jspecify.annotations.Nullable;

/** Writes the types of the core that control messages contain; {@link FrameReader} reads them. */
final class FrameWriter extends WireOutput {

  /** Precedes the host lists and the generation. A record without them has the number of members here. */
  static final int ELASTIC_RECORD = -2;

  void node(NodeId id) {
    writeUuid(id.incarnation());
  }

  void nodeOrNull(@Nullable NodeId id) {
    writeBoolean(id != null);
    if (id != null) {
      node(id);
    }
  }

  void address(Address address) {
    writeUTF(address.host());
    writeInt(address.port());
  }

  void epoch(Epoch epoch) {
    writeLong(epoch.round());
    node(epoch.leader());
  }

  void grant(GrantId grant) {
    epoch(grant.epoch());
    writeLong(grant.number());
  }

  void rival(Rival rival) {
    grant(rival.yields());
    grant(rival.stays());
  }

  void member(Member member) {
    node(member.id());
    writeUTF(member.name());
    address(member.address());
    writeUuid(member.data());
    ClusterSettings settings = member.settings();
    writeInt(settings.segments());
    writeUTF(settings.registry());
    writeInt(settings.wire());
    writeLong(settings.lease());
    writeUTF(settings.quorum());
    writeUTF(settings.tieBreaker());
    writeUTF(settings.partition());
    writeUTF(settings.eligible());
    writeAll(member.labels(), this::writeUTF);
  }

  void record(EpochRecord record) {
    epoch(record.epoch());
    if (!record.hostLists().isEmpty() || !record.generation().equals(Epoch.NONE)) {
      writeInt(ELASTIC_RECORD);
      writeAll(record.hostLists(), hosts -> writeUTF(hosts.text()));
      epoch(record.generation());
    }
    writeAll(record.enrolled().values(), this::enrolled);
    writeMap(record.ghosts(), this::node, this::address);
  }

  private void enrolled(Enrolled enrolled) {
    member(enrolled.member());
    epoch(enrolled.since());
    writeBoolean(enrolled.inSync());
  }

  void proposalOrNull(@Nullable Proposal proposal) {
    writeBoolean(proposal != null);
    if (proposal != null) {
      epoch(proposal.ballot());
      record(proposal.epoch());
    }
  }
}
