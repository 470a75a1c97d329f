package io.supervised.engine.cluster.patch;

import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.jgroups.util.Runner;
import org.jgroups.util.ThreadFactory;
import org.jspecify.annotations.Nullable;

/**
 * Creates the threads of a transport. For each connection, JGroups starts a receiver thread and then, from the same thread, a sender
 * thread. If the connection closes in between, the sender is not stopped: it polls the connection forever and keeps a CPU busy. This
 * factory therefore stops the sender when its receiver ends.
 *
 * <p>Can be removed with the support for JGroups 5.5.2. Version 5.5.7 starts and closes a connection under one lock.
 */
public final class ConnectionThreadFactory implements ThreadFactory {

  static final String RECEIVER = "Connection.Receiver";

  private final ThreadFactory factory;
  private final Map<Thread, ReceiverTask> withoutSender = new ConcurrentHashMap<>();

  public ConnectionThreadFactory(ThreadFactory factory) {
    this.factory = factory;
  }

  @Override
  public Thread newThread(Runnable task, String name) {
    if (name.startsWith(RECEIVER)) {
      ReceiverTask receiverTask = new ReceiverTask(task);
      withoutSender.put(Thread.currentThread(), receiverTask);
      return factory.newThread(receiverTask, name);
    }
    if (task instanceof Runner sender) {
      ReceiverTask receiverTask = withoutSender.remove(Thread.currentThread());
      if (receiverTask != null) {
        // in 5.5.2, Runner.stop joins under the lock that the thread needs to end, so it always
        // times out
        sender.joinTimeout(0);
        receiverTask.attachSender(sender);
      }
    }
    return factory.newThread(task, name);
  }

  private static final class ReceiverTask implements Runnable {

    private final Runnable receiver;
    private volatile boolean ended;
    private volatile @Nullable Runner sender;

    ReceiverTask(Runnable receiver) {
      this.receiver = receiver;
    }

    @Override
    public void run() {
      try {
        receiver.run();
      } finally {
        ended = true;
        stopSender();
      }
    }

    /** Takes no lock: this thread holds the sender's lock while starting it, and the receiver thread takes that lock to stop it. */
    void attachSender(Runner starting) {
      sender = starting;
      if (ended) {
        stopSender();
      }
    }

    private void stopSender() {
      Runner started = sender;
      if (started != null) {
        started.stop();
      }
    }
  }

  @Override
  public Thread newThread(Runnable task) {
    return factory.newThread(task);
  }

  @Override
  public boolean useVirtualThreads() {
    return factory.useVirtualThreads();
  }

  @Override
  public void setPattern(String pattern) {
    factory.setPattern(pattern);
  }

  @Override
  public void setIncludeClusterName(boolean includeClusterName) {
    factory.setIncludeClusterName(includeClusterName);
  }

  @Override
  public void setClusterName(String channelName) {
    factory.setClusterName(channelName);
  }

  @Override
  public void setAddress(String address) {
    factory.setAddress(address);
  }

  @Override
  public void renameThread(String name, Thread thread) {
    factory.renameThread(name, thread);
  }
}
