package io.supervised.tck.modules.listener;

import io.supervised.Supervised;
import io.supervised.tck.modules.startup.Bell;

/** Is called before its WAR has started, and so must not wait for that. */
@Supervised
public class ShopBell implements Bell {

  @Override
  public String ring() {
    return "ring";
  }
}
