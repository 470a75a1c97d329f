package org.example.locks;

import io.supervised.Keep;
import io.supervised.Secret;
import io.supervised.SupervisedEntity;

/** The entity of a library. */
@SupervisedEntity
public class Vault {

  /** The library's own view. */
  public record Contents(String code) {}

  @Keep
  @Secret
  String code;

  public void put(String value) {
    code = value;
  }
}
