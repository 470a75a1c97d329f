package io.supervised.tck.modules.shop;

import io.supervised.Keep;
import io.supervised.Supervised;
import io.supervised.tck.modules.library.ModuleNames;
import io.supervised.tck.modules.library.Resident;
import jakarta.annotation.Resource;
import jakarta.persistence.EntityManagerFactory;
import jakarta.persistence.PersistenceUnit;
import java.io.Serializable;
import java.util.ArrayList;

/** Uses resources that the other modules have under the same names. */
@Supervised
@SuppressWarnings("NullAway.Init") // injected
public class ShopChild extends Resident {

  /** The class loader of the EAR does not see it. */
  public record Visit(int number) implements Serializable {}

  @Keep
  ArrayList<Serializable> visits = new ArrayList<>();

  @PersistenceUnit(unitName = "own")
  EntityManagerFactory unit;

  @Resource(name = "owner")
  String resource;

  public ShopChild() {
    super("shop", "shop");
  }

  @Override
  protected void checkResources(String expected) {
    ModuleNames.require(expected, "@Resource", resource);
    ModuleNames.requireUnitOf(expected, unit);
  }

  public Visit visit() {
    Visit visit = new Visit(visits.size() + 1);
    visits.add(visit);
    return visit;
  }
}
