package io.supervised.job.rows;

import java.util.Iterator;
import org.jspecify.annotations.Nullable;

/** The changes of some period, by their keys. A newer layer hides the older ones. */
interface Layer {

  /** Null if this layer says nothing about the key. */
  @Nullable
  Change find(String key);

  /** The changes from this key on. */
  Iterator<Change> upFrom(String key);

  /** The changes before this key, beginning with the greatest. */
  Iterator<Change> downFrom(String key);
}
