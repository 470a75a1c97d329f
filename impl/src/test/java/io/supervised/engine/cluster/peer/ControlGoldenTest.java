package io.supervised.engine.cluster.peer;

import io.supervised.engine.base.format.GoldenFile;
import io.supervised.engine.core.member.Address;
import io.supervised.engine.core.member.Epoch;
import io.supervised.engine.core.member.NodeId;
import io.supervised.engine.core.state.Acceptor;
import java.io.ByteArrayOutputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.util.UUID;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The bytes on control connections and in a tie-breaker's row. {@link MessageCodecTest} checks that they are read back. */
@Tag("proves:rolling-upgrade")
class ControlGoldenTest {

  private static final NodeId NODE = new NodeId(new UUID(1, 2));

  @Test
  void messages_have_the_released_bytes() {
    new GoldenFile("control-messages")
        .assertProducedBy(MessageCodecTest.messages()
            .map(message ->
                GoldenFile.line(message.getClass().getSimpleName(), MessageCodec.encode(message))));
  }

  @Test
  void a_hello_and_an_acceptor_have_the_released_bytes() throws IOException {
    ByteArrayOutputStream hello = new ByteArrayOutputStream();
    new Hello("shop", MessageCodec.VERSION, NODE, new Address("10.1.2.3", 18_000))
        .writeTo(new DataOutputStream(hello));
    Acceptor acceptor = Acceptor.of(new Epoch(42, NODE)).promising(new Epoch(43, NODE));
    new GoldenFile("control-other")
        .assertProducedBy(Stream.of(
            GoldenFile.line("Hello", hello.toByteArray()),
            GoldenFile.line("Acceptor", MessageCodec.encode(acceptor))));
  }
}
