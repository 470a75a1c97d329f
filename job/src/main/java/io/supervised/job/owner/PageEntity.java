package io.supervised.job.owner;

import io.supervised.Keep;
import io.supervised.ReadOnly;
import io.supervised.Secret;
import io.supervised.SupervisedEntity;
import io.supervised.spi.OperatedUnder;

/** <b>Internal:</b> one page of a queue, which is written once. Its owner reads it without an activation. */
@OperatedUnder(StorageRules.class)
@SupervisedEntity(name = "supervised-queue-page", passivateAfter = "1s")
public class PageEntity {

  @SuppressWarnings("ArrayRecordComponent") // never compared
  record Content(byte[] content) {}

  @Keep
  @Secret
  private byte[] content = {};

  /** For the container. */
  public PageEntity() {}

  void write(byte[] bytes) {
    content = bytes;
  }

  @ReadOnly
  byte[] content() {
    return content;
  }
}
