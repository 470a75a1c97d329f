package io.supervised.tck.conversion;

import jakarta.ejb.ApplicationException;

/** An unchecked exception that commits. */
@ApplicationException
public class SoldOut extends RuntimeException {
  private static final long serialVersionUID = 1L;
}
