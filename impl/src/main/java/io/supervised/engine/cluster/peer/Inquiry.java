package io.supervised.engine.cluster.peer;

import io.supervised.engine.core.member.Address;
import io.supervised.engine.core.member.NodeId;
import java.io.BufferedOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * One question and its answer, on a connection of their own to a life socket. It works before either node takes part in the
 * protocol. Both are maps of texts, so later releases can add keys.
 *
 * <p>The hello of an inquiry has a wire version of its own. A release without inquiries replies with its usual hello and closes
 * the connection, as it does for every version that it does not know.
 */
public final class Inquiry {

  static final int WIRE = -1;

  /** The key of the question who a node is. Its answer has the key too. */
  public static final String GREETING = "greeting";

  /** Each end may wait for several databases. */
  private static final int TIMEOUT_MILLIS = 30_000;

  private Inquiry() {}

  /** Answers the inquiries of other nodes. May block. */
  public interface Responder {
    Map<String, String> answer(NodeId requester, Map<String, String> question);
  }

  /**
   * The result of an inquiry at one address.
   *
   * @param node null if no other node of this cluster has responded
   * @param answer empty if that node's release has no inquiries
   * @param silent whether a node may be there although none has responded
   */
  public record Reply(
      Address address, @Nullable NodeId node, Map<String, String> answer, boolean silent) {

    /** Whether a node has responded to a {@link #GREETING} without understanding it. */
    public boolean isOfEarlierRelease() {
      return node != null && !answer.containsKey(GREETING);
    }
  }

  /** Calls {@code question} only if a node is there that can answer it. */
  static Reply ask(
      Address address, Hello self, PeerOptions options, Supplier<Map<String, String>> question) {
    ConnectAttempt attempt = new AddressResolver(address, options.self(), InetAddress::getAllByName)
        .connect(inquiryHello(self), options);
    try {
      Hello other = attempt.hello();
      if (other == null
          || !other.cluster().equals(self.cluster())
          || other.address().equals(self.address())) {
        return new Reply(
            address, null, Map.of(), attempt.outcome() == ConnectAttempt.Outcome.SILENT);
      }
      if (other.wire() != WIRE) {
        return new Reply(address, other.node(), Map.of(), false);
      }
      Socket socket = Objects.requireNonNull(attempt.socket());
      socket.setSoTimeout(TIMEOUT_MILLIS);
      write(socket, question.get());
      return new Reply(
          address, other.node(), read(new DataInputStream(socket.getInputStream())), false);
    } catch (IOException broken) {
      PeerLog.LOG.debugf(broken, "no answer to an inquiry from %s", address);
      return new Reply(address, null, Map.of(), true);
    } finally {
      attempt.close();
    }
  }

  static void answer(
      Hello requester, Hello self, Socket socket, DataInputStream in, Responder responder)
      throws IOException {
    socket.setSoTimeout(TIMEOUT_MILLIS);
    inquiryHello(self).writeTo(new DataOutputStream(socket.getOutputStream()));
    write(socket, responder.answer(requester.node(), read(in)));
  }

  static Hello inquiryHello(Hello self) {
    return new Hello(self.cluster(), WIRE, self.node(), self.address());
  }

  private static void write(Socket socket, Map<String, String> texts) throws IOException {
    DataOutputStream out = new DataOutputStream(new BufferedOutputStream(socket.getOutputStream()));
    out.writeByte(texts.size());
    for (Map.Entry<String, String> each : texts.entrySet()) {
      out.writeUTF(each.getKey());
      out.writeUTF(each.getValue());
    }
    out.flush();
  }

  private static Map<String, String> read(DataInputStream in) throws IOException {
    Map<String, String> texts = new HashMap<>();
    for (int left = in.readUnsignedByte(); left > 0; left--) {
      texts.put(in.readUTF(), in.readUTF());
    }
    return texts;
  }
}
