package io.supervised.engine.child.state;

import java.util.List;
import java.util.Map;

/**
 * The differences between a stored state and the classes of a release that can nevertheless read it.
 *
 * @param unknownFields the paths of the stored fields that the release lacks
 * @param guessedClasses for each stored class that was matched by its simple name or its fields alone, the class of the
 *     release
 */
public record StateDifferences(List<String> unknownFields, Map<String, String> guessedClasses) {}
