package io.supervised.engine.cluster.patch;

import static io.supervised.engine.testing.TestTimeouts.SOON;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.DataInput;
import java.io.IOException;
import java.net.InetAddress;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.jgroups.Address;
import org.jgroups.blocks.cs.ReceiverAdapter;
import org.jgroups.blocks.cs.TcpServer;
import org.jgroups.util.DefaultSocketFactory;
import org.jgroups.util.DefaultThreadFactory;
import org.jgroups.util.ThreadFactory;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(30)
class ConnectionThreadFactoryTest {

  private final List<Thread> senders = new CopyOnWriteArrayList<>();
  private final List<Integer> received = new CopyOnWriteArrayList<>();
  private volatile boolean receiversFirst;
  private TcpServer server;
  private TcpServer peer;

  @BeforeEach
  void open() throws Exception {
    server = server(new ConnectionThreadFactory(new RecordingThreadFactory()));
    peer = server(new DefaultThreadFactory("peer", true));
    peer.receiver(new ReceiverAdapter() {
      @Override
      public void receive(Address from, DataInput in, int length) throws IOException {
        received.add((int) in.readByte());
      }
    });
  }

  private static TcpServer server(ThreadFactory threads) throws Exception {
    TcpServer created = new TcpServer(
        threads, new DefaultSocketFactory(), InetAddress.getLoopbackAddress(), 0, 0, null, 0, 0);
    created.nonBlockingSends(true).usePeerConnections(true);
    created.start();
    return created;
  }

  @AfterEach
  void close() {
    server.stop();
    peer.stop();
  }

  @Test
  void the_sender_thread_ends_if_the_peer_disconnects_before_it_starts() throws Exception {
    receiversFirst = true;
    peer.getConnection(server.localAddress());
    peer.stop();
    await()
        .atMost(SOON)
        .untilAsserted(() -> assertThat(senders).hasSize(1).noneMatch(Thread::isAlive));
  }

  @Test
  void the_sender_thread_runs_until_the_peer_disconnects() throws Exception {
    peer.getConnection(server.localAddress());
    await()
        .atMost(SOON)
        .untilAsserted(() -> assertThat(senders).hasSize(1).allMatch(Thread::isAlive));
    server.send(peer.localAddress(), new byte[] {42}, 0, 1);
    await().atMost(SOON).untilAsserted(() -> assertThat(received).containsExactly(42));
    assertThat(senders).hasSize(1);
    peer.stop();
    await().atMost(SOON).untilAsserted(() -> assertThat(senders).noneMatch(Thread::isAlive));
  }

  /** Records sender threads, and can let a receiver thread finish before its starter continues. */
  private final class RecordingThreadFactory extends DefaultThreadFactory {

    RecordingThreadFactory() {
      super("test", true);
    }

    @Override
    public Thread newThread(Runnable task, String name) {
      if (name.startsWith("Connection.Receiver") && receiversFirst) {
        return new SynchronousThread(task);
      }
      Thread created = super.newThread(task, name);
      if (name.startsWith("sender")) {
        senders.add(created);
      }
      return created;
    }
  }

  private static final class SynchronousThread extends Thread {

    SynchronousThread(Runnable task) {
      super(task);
    }

    @Override
    public synchronized void start() {
      super.start();
      // JGroups 5.5.7 makes it wait for a lock that the starter holds
      await()
          .atMost(SOON)
          .until(() -> getState() == State.TERMINATED || getState() == State.WAITING);
    }
  }
}
