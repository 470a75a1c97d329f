package io.supervised.engine.registry;

import io.supervised.engine.base.wire.WireInput;
import java.io.IOException;

/** Reads constants that were written by their names. */
final class EnumNames {

  private EnumNames() {}

  static <E extends Enum<E>> E read(Class<E> type, WireInput in) throws IOException {
    String name = in.readUTF();
    try {
      return Enum.valueOf(type, name);
    } catch (IllegalArgumentException unknown) {
      throw new NewerEntryException(type.getSimpleName() + " '" + name + "'", unknown);
    }
  }
}
