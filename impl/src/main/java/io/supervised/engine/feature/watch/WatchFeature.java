package io.supervised.engine.feature.watch;

import io.supervised.engine.base.stub.RecordedQuery;
import io.supervised.engine.call.CallExchange;
import io.supervised.engine.call.CallRouter;
import io.supervised.engine.call.ChangingResult;
import io.supervised.engine.call.OutgoingCall;
import io.supervised.engine.call.frame.CallFrame;
import io.supervised.engine.call.frame.CallHeaders;
import io.supervised.engine.call.location.ChildLocations;
import io.supervised.engine.child.activation.CallFilters;
import io.supervised.engine.child.activation.ChildHost;
import io.supervised.engine.child.commit.CallMode;
import io.supervised.engine.child.ledger.CallIdentity;
import io.supervised.engine.codec.Codec;
import io.supervised.engine.node.schedule.NodeLifecycle;
import io.supervised.engine.node.schedule.TaskTimer;
import io.supervised.engine.segment.directory.ChildNames;
import io.supervised.engine.segment.hosting.SegmentHost;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.concurrent.Executor;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** Connects watches to a node, and turns the read that an application passes into a {@link WatchedMethod}. */
public record WatchFeature(Watches watches, Codec codec, Executor callbacks)
    implements ChangingResult.Source {

  /** The names of W3C Trace Context. */
  private static final Set<String> TRACE_HEADERS = Set.of("traceparent", "tracestate");

  public static WatchFeature install(
      String nodeName,
      ChildHost host,
      SegmentHost segments,
      ChildNames names,
      ChildLocations routes,
      CallExchange calls,
      TaskTimer callTimer,
      NodeLifecycle lifecycle,
      Codec codec,
      Executor callbacks) {
    TaskTimer reader = new TaskTimer("supervised-" + nodeName + "-watch");
    Watches watches = new Watches(
        routes,
        new VersionReader(host, segments, names, reader)::currentVersions,
        System::nanoTime,
        host.timerClock()::nanoTime,
        calls::send,
        callTimer,
        callbacks);
    calls.handle(CallFrame.Interest.class, watches::receive);
    calls.handle(CallFrame.Notice.class, watches::receive);
    host.filters().add(CallFilters.Stage.REPLY, new VersionFilter());
    callTimer.every(Watches.INTERVAL, watches::check);
    lifecycle.onStop(NodeLifecycle.Stage.FEATURES, watches::close);
    lifecycle.onStop(NodeLifecycle.Stage.CALLS, reader::close);
    return new WatchFeature(watches, codec, callbacks);
  }

  @Override
  public ChangingResult follow(
      CallRouter router,
      String child,
      Class<?> type,
      RecordedQuery read,
      @Nullable Duration within) {
    OutgoingCall call = router.capture(child, type, read.call(), within);
    CallMode mode = router.sender().plans().modeOf(type, read.call().method());
    if (read.ignoresResult() || call.plan().returnsStage() || !mode.readOnly() || mode.unit()) {
      throw WatchLog.LOG.notWatchable(call.plan().name());
    }
    CallHeaders first = call.headers();
    Object identity = List.of(
        call.plan(),
        ByteBuffer.wrap(codec.encode(call.arguments(), "argument")),
        withoutTrace(first.propagated()),
        first.mayCreate(),
        call.within());
    return new WatchedMethod(watches, child, identity, codec, version -> {
      CallHeaders headers = version.isEmpty() ? first : first.existingOnly();
      return router
          .sender()
          .send(call.with(headers.withIdentity(new CallIdentity.Watched(version))), callbacks);
    });
  }

  /** Each request has a trace of its own, so watches from different requests would otherwise never be equal. */
  private static List<String> withoutTrace(List<String> context) {
    return IntStream.range(0, context.size())
        .filter(at -> !TRACE_HEADERS.contains(context.get(at - at % 2)))
        .mapToObj(context::get)
        .toList();
  }
}
