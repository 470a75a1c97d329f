package io.supervised.cdi.config;

import io.supervised.engine.call.CallOptions;
import io.supervised.engine.codec.allow.AllowList;
import java.util.List;

/** Reads {@code supervised.call.*}, {@code supervised.mailbox.*} and {@code supervised.serialization.*}. */
record CallReader(Keys keys) {

  private static final int SMALLEST_FRAME = 1_024;
  private static final int LARGEST_FRAME = 256 << 20;
  private static final int LARGEST_MAILBOX = 1_000_000;

  CallOptions calls() {
    CallOptions defaults = CallOptions.defaults();
    return new CallOptions(
        keys.duration("supervised.call.deadline", defaults.deadline()),
        keys.number("supervised.mailbox.capacity", 1, LARGEST_MAILBOX, defaults.outstanding()),
        keys.number(
            "supervised.call.max-bytes", SMALLEST_FRAME, LARGEST_FRAME, defaults.maxBytes()),
        allowed());
  }

  private List<String> allowed() {
    return keys.items(
        "supervised.serialization.allow",
        "comma-separated class names or patterns such as com.acme.* and com.acme.**",
        AllowList::isPattern);
  }
}
