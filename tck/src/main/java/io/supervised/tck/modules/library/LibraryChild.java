package io.supervised.tck.modules.library;

import io.supervised.Keep;
import io.supervised.Supervised;

/** Runs in the first WAR by name, although the descriptor lists that last, unless the modules start in order. */
@Supervised
public class LibraryChild extends Resident {

  @Keep
  int visits;

  public LibraryChild() {
    super("library", ModuleNames.mainModule());
  }

  public int visit() {
    return ++visits;
  }
}
