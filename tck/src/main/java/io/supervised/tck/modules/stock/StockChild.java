package io.supervised.tck.modules.stock;

import io.supervised.Keep;
import io.supervised.Supervised;
import io.supervised.tck.modules.library.ModuleNames;
import io.supervised.tck.modules.library.Resident;
import jakarta.annotation.Resource;
import jakarta.persistence.EntityManagerFactory;
import jakarta.persistence.PersistenceUnit;

/** Uses resources that the other modules have under the same names. */
@Supervised
@SuppressWarnings("NullAway.Init") // injected
public class StockChild extends Resident {

  @Keep
  int visits;

  @PersistenceUnit(unitName = "own")
  EntityManagerFactory unit;

  @Resource(lookup = "java:module/ModuleName")
  String resource;

  public StockChild() {
    super("stock", ModuleNames.onlyWarsAreSeparate() ? ModuleNames.mainModule() : "stock");
  }

  @Override
  protected void checkResources(String expected) {
    ModuleNames.require(expected, "@Resource", resource);
    ModuleNames.requireUnitOf(expected, unit);
  }

  public int visit() {
    return ++visits;
  }
}
