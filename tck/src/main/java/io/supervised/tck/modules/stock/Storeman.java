package io.supervised.tck.modules.stock;

import jakarta.ejb.Stateless;

/** Makes its archive an EJB jar. */
@Stateless
public class Storeman {

  public String answer() {
    return "here";
  }
}
