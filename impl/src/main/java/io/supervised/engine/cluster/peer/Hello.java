package io.supervised.engine.cluster.peer;

import io.supervised.engine.base.wire.WireInput;
import io.supervised.engine.base.wire.WireOutput;
import io.supervised.engine.core.member.Address;
import io.supervised.engine.core.member.NodeId;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;

/**
 * The first message from each end of a connection, which identifies the node. Its format never changes, so that nodes of any two
 * versions can distinguish each other from foreign processes.
 *
 * @param wire version of the messages that the sender uses
 */
record Hello(String cluster, int wire, NodeId node, Address address) {

  private static final int MAGIC = 0x53555056; // SUPV

  /** The received bytes are not a hello. */
  static final class ForeignProtocolException extends IOException {
    private static final long serialVersionUID = 1L;

    ForeignProtocolException(String what) {
      super(what);
    }
  }

  void writeTo(DataOutputStream out) throws IOException {
    out.write(toBytes());
    out.flush();
  }

  byte[] toBytes() {
    WireOutput fields = new WireOutput();
    fields.writeInt(MAGIC);
    fields.writeInt(wire);
    fields.writeUTF(cluster);
    fields.writeUuid(node.incarnation());
    fields.writeUTF(address.host());
    fields.writeInt(address.port());
    return fields.toByteArray();
  }

  /** Reads a hello, and nothing of what comes after it. */
  static Hello readFrom(DataInputStream in) throws IOException {
    if (in.readInt() != MAGIC) {
      throw new ForeignProtocolException("it uses another protocol");
    }
    int wire = in.readInt();
    String cluster = in.readUTF();
    NodeId node = new NodeId(new WireInput(in.readNBytes(2 * Long.BYTES)).readUuid());
    return new Hello(cluster, wire, node, new Address(in.readUTF(), in.readInt()));
  }
}
