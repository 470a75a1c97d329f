package io.supervised.engine.node.recovery;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.supervised.engine.codec.snapshot.Snapshot;
import io.supervised.engine.registry.ChildEntry;
import io.supervised.engine.registry.DesiredState;
import io.supervised.engine.registry.EntryCodec;
import io.supervised.engine.registry.RegistryKey;
import io.supervised.engine.registry.Version;
import java.net.URI;
import java.nio.file.Path;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * The directories of one machine that hold copies of the same data.
 *
 * @param history tells that data from the data of another cluster with the same name; empty until a node has become a member
 * @param sequence orders the stored versions
 */
record DirectorySet(String history, Set<Path> directories, long sequence) {

  /** Stored as the state of a child that cannot exist, so that earlier versions carry it along. */
  static final String KEY = RegistryKey.stateOf("\u0005directories");

  static final DirectorySet NONE = new DirectorySet("", Set.of(), 0);

  DirectorySet {
    directories = Collections.unmodifiableSet(new TreeSet<>(directories));
  }

  static DirectorySet of(byte @Nullable [] stored) {
    return Optional.ofNullable(stored)
        .flatMap(frame -> EntryCodec.read(KEY, frame))
        .map(entry -> decode(
            entry.stateOf(DesiredState.NO_OPERATION).bytes(), entry.written().sequence()))
        .orElse(NONE);
  }

  static DirectorySet decode(byte[] content, long sequence) {
    List<String> lines = List.of(new String(content, UTF_8).split("\n", -1));
    return new DirectorySet(
        lines.get(0),
        lines.stream().skip(1).map(URI::create).map(Path::of).collect(Collectors.toSet()),
        sequence);
  }

  /** Whether both have the same data, or one has none yet. */
  boolean agreesWith(DirectorySet other) {
    return history.isEmpty() || other.history.isEmpty() || history.equals(other.history);
  }

  DirectorySet union(DirectorySet other) {
    Set<Path> all = new TreeSet<>(directories);
    all.addAll(other.directories);
    return new DirectorySet(
        history.isEmpty() ? other.history : history, all, Math.max(sequence, other.sequence));
  }

  DirectorySet without(Set<Path> others) {
    Set<Path> rest = new TreeSet<>(directories);
    rest.removeAll(others);
    return new DirectorySet(history, rest, sequence);
  }

  /** The entry that replaces this version. The time orders the versions of nodes that have not seen each other's. */
  byte[] nextEntry() {
    StringBuilder content = new StringBuilder(history);
    directories.forEach(directory -> content.append('\n').append(directory.toUri()));
    Version version =
        new Version(Version.NONE.grant(), Math.max(sequence + 1, System.currentTimeMillis()));
    Snapshot state = new Snapshot(0, content.toString().getBytes(UTF_8)).withOldestLineage();
    return EntryCodec.of(new ChildEntry(
        new DesiredState.SavedState(DesiredState.NO_OPERATION, state), version, version, null));
  }
}
