package io.supervised.engine.feature.unit;

import io.supervised.engine.feature.unique.ValueChange;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The reply to a successful joined call.
 *
 * @param changed whether the voter, or an entity that it has called, may have changed
 * @param called the entities that the voter has called, directly or not
 * @param values what has become of the unique values of all these entities
 * @param notes the footprint of the call
 */
record Vote(
    String voter,
    @Nullable Object result,
    boolean changed,
    List<String> called,
    List<ValueChange> values,
    List<Footprint.Note> notes) {

  // These begin and divide the parts that are no names. No name has a control character.
  private static final String VALUE = "\n";
  private static final String NOTE = "\t";

  /**
   * The wire format: an {@code ArrayList} of the result and of texts. A voter that has changed nothing lists its own
   * name.
   */
  Object encode() {
    List<@Nullable Object> parts = new ArrayList<>();
    parts.add(result);
    parts.addAll(called);
    if (!changed) {
      parts.add(voter);
    }
    values.forEach(
        value -> parts.add(String.join(VALUE, "", value.entity(), value.field(), value.key())));
    notes.forEach(
        note -> parts.add(String.join(NOTE, "", note.kind().name(), note.subject(), note.key())));
    return parts;
  }

  static Vote decode(String voter, Object reply) {
    List<?> parts = (List<?>) reply;
    List<String> called = new ArrayList<>();
    List<ValueChange> values = new ArrayList<>();
    List<Footprint.Note> notes = new ArrayList<>();
    for (Object part : parts.subList(1, parts.size())) {
      String text = (String) part;
      if (text.startsWith(VALUE)) {
        String[] fields = text.split(VALUE, 4);
        values.add(new ValueChange(fields[1], fields[2], fields[3]));
      } else if (text.startsWith(NOTE)) {
        String[] fields = text.split(NOTE, 4);
        notes.add(new Footprint.Note(Footprint.Kind.valueOf(fields[1]), fields[2], fields[3]));
      } else {
        called.add(text);
      }
    }
    boolean unchanged = called.remove(voter);
    return new Vote(voter, parts.get(0), !unchanged, called, values, notes);
  }
}
