package io.supervised.engine.registry;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.supervised.engine.state.PendingWork;
import io.supervised.engine.state.Snapshot;
import java.util.List;
import java.util.UUID;

/** What is to become of a name, by whoever decided last. */
public sealed interface DesiredState {

  /** Stands for whatever happens without an operation of a user. */
  UUID NO_OPERATION = new UUID(0, 0);

  /** Operation by which the child was started; zero if its bean declares it, or there is none. */
  default UUID life() {
    return NO_OPERATION;
  }

  /** Nobody has said anything: it runs if a bean declares it. */
  record AsDeclared() implements DesiredState {}

  /**
   * It is to run.
   *
   * @param operation by which it was started; known to whoever asked for it
   */
  record Started(UUID operation, StoredSpec spec) implements DesiredState {

    @Override
    public UUID life() {
      return operation;
    }
  }

  /**
   * It is over: a tombstone.
   *
   * @param operation by which it was terminated; known to whoever asked for it
   * @param passing whether nobody starts it by itself, so that the name can be {@link TombstoneHorizon forgotten}
   */
  record Ended(UUID operation, boolean passing) implements DesiredState {

    /** One that has to be remembered. */
    public Ended(UUID operation) {
      this(operation, false);
    }

    /** Whether this is a passivated child whose life and specification were not recorded; see {@link Passivated#marker}. */
    public boolean isLegacyPassivation() {
      return Passivated.isMarker(operation);
    }
  }

  /**
   * The child exists but has no instance until it is needed.
   *
   * @param life the operation that started it, to which its state belongs
   */
  record Passivated(UUID life, StoredSpec spec, PendingWork work) implements DesiredState {
    public Passivated(UUID life, StoredSpec spec) {
      this(life, spec, PendingWork.NONE);
    }

    /** Release d8b219a stores and requests a passivation as an {@link Ended} with this operation. */
    public static UUID marker(UUID life) {
      return UUID.nameUUIDFromBytes((life + " sleeps").getBytes(UTF_8));
    }

    public static boolean isMarker(UUID operation) {
      return operation.version() == 3;
    }
  }

  /**
   * It belongs to another segment than this one, or has gone on to it; what becomes of it is decided there.
   *
   * @param segment that other one
   */
  record Placed(int segment) implements DesiredState {}

  /**
   * It is to go on in another segment, and nowhere else, but the holder of that one has not confirmed it yet.
   *
   * @param life operation by which it was started, zero if its bean declares it
   * @param spec what it is to be there
   * @param segment that other one
   */
  record Moved(UUID life, StoredSpec spec, int segment) implements DesiredState {}

  /** Only a newer build knows: whoever can't read it leaves the name alone. Never written. */
  record Unread() implements DesiredState {}

  /**
   * Not what is to become of a child, but the state that it has left.
   *
   * @param life operation by which the child was started, zero if its bean declares it: what is later started under its name does not
   *     get its state
   * @param state empty if there is none any more
   */
  record Kept(UUID life, Snapshot state) implements DesiredState {}

  /**
   * Not of a child, but of all placement groups: the constraint of each, in the order in which they were made.
   *
   * @param constraints as text
   */
  record Groups(List<String> constraints) implements DesiredState {

    public Groups {
      constraints = List.copyOf(constraints);
    }
  }
}
