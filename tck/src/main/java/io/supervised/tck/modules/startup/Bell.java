package io.supervised.tck.modules.startup;

/** A child of a later module, whose class the EJB jar does not see. */
public interface Bell {

  String ring();
}
