package io.supervised.engine.segment.command;

import io.supervised.engine.segment.directory.ChildNames;
import io.supervised.engine.segment.directory.ChildSpecConverter;
import io.supervised.engine.segment.directory.Directory;
import io.supervised.engine.segment.directory.NodeNameValidator;
import io.supervised.engine.segment.placement.DeclaredPlacement;
import io.supervised.engine.segment.placement.PlacementFeed;
import java.time.Duration;
import java.util.concurrent.Executor;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.function.Supplier;

/**
 * The collaborators and settings that all operations of a node share.
 *
 * @param membership checks which nodes exist
 * @param moves which children may be moved where
 * @param isCalledFromChild whether this thread runs a child's code, or code for which that child waits
 * @param terminatesItself enters the termination in the child's commit, if its own code runs on this thread; false
 *     otherwise
 * @param callbacks runs the application's callbacks when operations end
 * @param hashSegments the number of segments that get their names by hash
 * @param maxBytes the maximum size of one call
 * @param stopTimeout how long a child may take to stop, unless its specification overrides it
 * @param effectCheck throws if the running task may not cause the described effect
 */
public record OperationContext(
    ChildNames names,
    ChildSpecConverter specifications,
    Directory directory,
    NodeNameValidator membership,
    PlacementFeed placement,
    DeclaredPlacement declaredPlacement,
    MoveRules moves,
    UnreachableLimits limits,
    Predicate<String> isCalledFromChild,
    Predicate<String> terminatesItself,
    Consumer<Supplier<String>> effectCheck,
    Executor callbacks,
    int hashSegments,
    int maxBytes,
    Duration stopTimeout) {}
