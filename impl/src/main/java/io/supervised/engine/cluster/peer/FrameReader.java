package io.supervised.engine.cluster.peer;

import io.supervised.engine.base.wire.WireInput;
import io.supervised.engine.core.member.Address;
import io.supervised.engine.core.member.ClusterSettings;
import io.supervised.engine.core.member.Epoch;
import io.supervised.engine.core.member.EpochRecord;
import io.supervised.engine.core.member.EpochRecord.Enrolled;
import io.supervised.engine.core.member.HostList;
import io.supervised.engine.core.member.Member;
import io.supervised.engine.core.member.NodeId;
import io.supervised.engine.core.message.GrantId;
import io.supervised.engine.core.message.Message.Rival;
import io.supervised.engine.core.message.Proposal;
import java.io.IOException;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** Reads what {@link FrameWriter} writes. */
final class FrameReader extends WireInput {

  FrameReader(byte[] frame) {
    super(frame);
  }

  NodeId node() throws IOException {
    return new NodeId(readUuid());
  }

  @Nullable
  NodeId nodeOrNull() throws IOException {
    return readBoolean() ? node() : null;
  }

  Address address() throws IOException {
    return new Address(readUTF(), readInt());
  }

  Epoch epoch() throws IOException {
    return new Epoch(readLong(), node());
  }

  GrantId grant() throws IOException {
    return new GrantId(epoch(), readLong());
  }

  Rival rival() throws IOException {
    return new Rival(grant(), grant());
  }

  Member member() throws IOException {
    return new Member(
        node(), readUTF(), address(), readUuid(), settings(), Set.copyOf(readList(this::readUTF)));
  }

  private ClusterSettings settings() throws IOException {
    return new ClusterSettings(
        readInt(), readUTF(), readInt(), readLong(), readUTF(), readUTF(), readUTF(), readUTF());
  }

  EpochRecord record() throws IOException {
    Epoch epoch = epoch();
    int first = readInt();
    boolean elastic = first == FrameWriter.ELASTIC_RECORD;
    List<HostList> lists = elastic ? readList(this::hostList) : List.of();
    Epoch generation = elastic ? epoch() : Epoch.NONE;
    Map<NodeId, Enrolled> enrolled = new LinkedHashMap<>();
    for (Enrolled each : readList(elastic ? readInt() : first, this::enrolled)) {
      enrolled.put(each.member().id(), each);
    }
    return new EpochRecord(epoch, enrolled, byNode(this::address), lists, generation);
  }

  private HostList hostList() throws IOException {
    return HostList.parse(readUTF()).orElseThrow(() -> new IOException("a malformed host list"));
  }

  private Enrolled enrolled() throws IOException {
    return new Enrolled(member(), epoch(), readBoolean());
  }

  @Nullable
  Proposal proposalOrNull() throws IOException {
    return readBoolean() ? new Proposal(epoch(), record()) : null;
  }

  Set<NodeId> nodes() throws IOException {
    return Collections.unmodifiableSet(new LinkedHashSet<>(readList(this::node)));
  }

  <T> SortedMap<Integer, T> bySegment(Element<T> element) throws IOException {
    return Collections.unmodifiableSortedMap(
        readMap(new TreeMap<Integer, T>(), this::readInt, element));
  }

  <T> SortedMap<NodeId, T> byNode(Element<T> element) throws IOException {
    return Collections.unmodifiableSortedMap(
        readMap(new TreeMap<NodeId, T>(), this::node, element));
  }
}
