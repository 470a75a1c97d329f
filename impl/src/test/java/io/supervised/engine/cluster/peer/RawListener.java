package io.supervised.engine.cluster.peer;

import io.supervised.engine.core.member.Address;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;

/** Listens at a node's address, and handles each connection as the test specifies. */
final class RawListener implements AutoCloseable {

  private final ServerSocket listening = new ServerSocket();
  private final List<Socket> accepted = new CopyOnWriteArrayList<>();
  private final Thread acceptor;

  /** Handles a connection on a separate thread. The connection then stays open until the end of the test. */
  interface ConnectionHandler {
    void handle(Socket socket) throws Exception;
  }

  RawListener(Address address, ConnectionHandler handler) throws IOException {
    listening.bind(new InetSocketAddress(address.host(), address.port()), 50);
    acceptor = start(() -> acceptAll(handler));
  }

  private void acceptAll(ConnectionHandler handler) {
    while (!listening.isClosed()) {
      try {
        Socket socket = listening.accept();
        accepted.add(socket);
        Thread _ = start(() -> handle(handler, socket));
      } catch (IOException closed) {
        return;
      }
    }
  }

  private static void handle(ConnectionHandler handler, Socket socket) {
    try {
      handler.handle(socket);
    } catch (Exception ended) {
      ConnectAttempt.close(socket);
    }
  }

  private static Thread start(Runnable task) {
    Thread thread = new Thread(task, "raw-listener");
    thread.setDaemon(true);
    thread.start();
    return thread;
  }

  /** All connections so far, oldest first. */
  List<Socket> accepted() {
    return accepted;
  }

  /** Waits for the accepting thread, because the port is free only once that thread has noticed the close. */
  @Override
  public void close() throws IOException {
    listening.close();
    try {
      acceptor.join();
    } catch (InterruptedException stop) {
      Thread.currentThread().interrupt();
    }
    accepted.forEach(ConnectAttempt::close);
  }
}
