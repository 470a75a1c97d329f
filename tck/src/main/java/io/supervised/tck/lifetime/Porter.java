package io.supervised.tck.lifetime;

import jakarta.ejb.Stateless;

/** A session bean that {@link ModuleProbe} calls. */
@Stateless
public class Porter {

  public String answer() {
    return "here";
  }
}
