package io.supervised.tck.conversion;

import jakarta.ejb.ApplicationException;

/** A checked exception that rolls back. */
@ApplicationException(rollback = true)
public class Declined extends Exception {
  private static final long serialVersionUID = 1L;
}
