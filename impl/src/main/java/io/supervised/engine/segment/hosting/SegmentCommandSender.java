package io.supervised.engine.segment.hosting;

import io.supervised.engine.segment.Registrar;
import io.supervised.engine.segment.Registrar.Reply;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;

/** Sends commands from the holder of one segment to the holders of others. Never blocks or throws. */
@FunctionalInterface
public interface SegmentCommandSender {

  /** Sends a command to the holder of a segment; fails if its outcome is unknown at the deadline for operations. */
  CompletionStage<Reply> send(int segment, Function<Registrar, CompletionStage<Reply>> command);
}
