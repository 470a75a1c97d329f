package io.supervised.job.owner;

import io.supervised.spi.OperatorRules;
import java.util.Optional;
import java.util.function.BooleanSupplier;

/** Keeps operators from editing and terminating the entities in which a queue stores its jobs. */
public final class StorageRules implements OperatorRules {

  @Override
  public boolean needs(String messageType) {
    return false;
  }

  @Override
  public String discardRefusal(String child, String id, String receiver) {
    return OwnerMessages.notEditable(child);
  }

  @Override
  public Optional<String> editRefusal(String child, String path, BooleanSupplier stuck) {
    return Optional.of(OwnerMessages.notEditable(child));
  }

  @Override
  public boolean isInternal() {
    return true;
  }

  @Override
  public Optional<String> terminationRefusal(String name) {
    return Optional.of(OwnerMessages.notTerminated(name));
  }

  @Override
  public String terminationWarning() {
    return "It stores the jobs of a queue, which are then lost.";
  }
}
