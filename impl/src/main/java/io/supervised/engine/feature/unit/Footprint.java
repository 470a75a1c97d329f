package io.supervised.engine.feature.unit;

import io.supervised.engine.base.problem.Hazards;
import io.supervised.engine.child.commit.CommitContext;
import io.supervised.engine.child.ledger.CallIdentity;
import java.lang.reflect.Method;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * What one method of a unit and its calls have read, changed and replayed. Votes carry it to the method that has begun
 * the unit, which checks it before the commit. Thread-safe.
 */
final class Footprint {

  /** The names are wire format. */
  enum Kind {
    /** A lookup has brought the entity into the unit. */
    LOOKED_UP,
    CHANGED,
    /** The subject is the prefix of the names of an entity type. */
    QUERIED,
    /** The unit had changed an entity of the type before the query. */
    QUERIED_AFTER_CHANGE,
    /** A keyed call has run at the entity. */
    RAN,
    /** The entity has answered a keyed call with the outcome of an earlier one. */
    REPLAYED,
    /** A {@code read} has answered without a lock. */
    SAW_STATE,
    /** An {@code ifExists} has answered without a lock. */
    SAW_EXISTENCE,
    /** A JTA transaction has committed within the call, so the unit must not run again. Needs format level 9. */
    TRANSACTED
  }

  /** One fact; {@code key} is the digest of an idempotency key, the value and version of an answer, or empty. */
  record Note(Kind kind, String subject, String key) {}

  private final Map<Kind, Set<String>> subjects = new EnumMap<>(Kind.class);
  private final List<Note> keyedCalls = new ArrayList<>();
  private final Set<Note> observations = new LinkedHashSet<>();

  synchronized void observed(Note answer) {
    observations.add(answer);
  }

  synchronized List<Note> observations() {
    return observations.isEmpty() ? List.of() : List.copyOf(observations);
  }

  synchronized List<Note> keyedCalls() {
    return List.copyOf(keyedCalls);
  }

  /** Whether a repetition of the unit would certainly make its changes again. */
  synchronized boolean hasChangesWithoutKey() {
    return keyedCalls.isEmpty() && subjects.containsKey(Kind.CHANGED);
  }

  synchronized void add(Kind kind, String subject) {
    subjects.computeIfAbsent(kind, none -> new LinkedHashSet<>()).add(subject);
  }

  synchronized List<String> subjects(Kind kind) {
    return List.copyOf(subjects.getOrDefault(kind, Set.of()));
  }

  /** Records a query; {@code running} is the entity whose method runs, if any. */
  void queried(String prefix, @Nullable CommitContext running) {
    boolean stale = subjects(Kind.CHANGED).stream().anyMatch(entity -> entity.startsWith(prefix))
        || (running != null
            && running.childName().startsWith(prefix)
            && running.requireKeeper().hasChangedState());
    add(stale ? Kind.QUERIED_AFTER_CHANGE : Kind.QUERIED, prefix);
  }

  synchronized void keyed(String entity, CallIdentity.Keyed key, boolean replayed) {
    keyedCalls.add(
        new Note(replayed ? Kind.REPLAYED : Kind.RAN, entity, key.digest().toString()));
  }

  /** Drops the calls to which this method has passed its own key, because its receipt stands for theirs. */
  synchronized void cover(CallIdentity.Keyed key) {
    keyedCalls.removeIf(
        call -> call.kind() == Kind.RAN && call.key().equals(key.digest().toString()));
  }

  synchronized List<Note> notes() {
    List<Note> all = new ArrayList<>(keyedCalls);
    all.addAll(observations);
    subjects.forEach((kind, names) -> names.forEach(name -> all.add(new Note(kind, name, ""))));
    return all;
  }

  /** Adds the notes of a call. Its queries come first, because it has compared them with its own changes. */
  synchronized void addAll(List<Note> notes, @Nullable CommitContext running) {
    for (Note note : notes) {
      if (note.kind() == Kind.QUERIED) {
        queried(note.subject(), running);
      }
    }
    for (Note note : notes) {
      if (note.key().isEmpty()) {
        add(note.kind(), note.subject());
      } else if (note.kind() == Kind.SAW_STATE || note.kind() == Kind.SAW_EXISTENCE) {
        observed(note);
      } else {
        keyedCalls.add(note);
      }
    }
  }

  /** Throws if a query has missed a change of the unit which this method has begun. */
  void checkQueries(Method method) {
    for (String prefix : subjects(Kind.QUERIED_AFTER_CHANGE)) {
      Hazards.refuse(
          method,
          UnitLog.LOG.queryAfterChange(
              method.getDeclaringClass().getName(), method.getName(), prefix),
          null);
    }
  }
}
