package io.supervised.job.owner;

import io.supervised.Keep;
import io.supervised.Secret;
import io.supervised.SupervisedEntity;
import io.supervised.job.rows.PageStore;
import io.supervised.spi.OperatedUnder;

/** <b>Internal:</b> one slot in the log of a queue, which is written again and again. It refuses a former owner. */
@OperatedUnder(StorageRules.class)
@SupervisedEntity(name = "supervised-queue-log", passivateAfter = "30s")
public class SlotEntity {

  @Keep
  @Secret
  private byte[] content = {};

  @Keep
  private long epoch;

  @Keep
  private long number;

  /** For the container. */
  public SlotEntity() {}

  boolean write(PageStore.Version version, byte[] bytes) {
    if (version.precedes(new PageStore.Version(epoch, number))) {
      return false;
    }
    epoch = version.epoch();
    number = version.number();
    content = bytes;
    return true;
  }
}
