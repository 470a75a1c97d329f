package io.supervised.engine.operation;

import io.supervised.engine.directory.ChildNames;
import io.supervised.engine.directory.Directory;
import io.supervised.engine.directory.Membership;
import io.supervised.engine.directory.Specifications;
import io.supervised.engine.placement.PlacementFeed;
import java.time.Duration;
import java.util.concurrent.Executor;
import java.util.function.Predicate;

/**
 * What all operations of a node work with.
 *
 * @param membership knows which nodes there are
 * @param moves which children may be moved where
 * @param within whether the code that runs on this thread is a child's, or one for which that child waits
 * @param terminatesItself enters the termination in the child's commit, if its own code runs on this thread; false otherwise
 * @param callbacks runs what users do at the ends of operations
 * @param hashed how many segments have their names by the hash
 * @param maxBytes how large one call may be
 * @param stopTimeout how long a child may take to stop, unless its specification says otherwise
 */
public record OperationContext(
    ChildNames names,
    Specifications specifications,
    Directory directory,
    Membership membership,
    PlacementFeed placement,
    MoveRules moves,
    Predicate<String> within,
    Predicate<String> terminatesItself,
    Executor callbacks,
    int hashed,
    int maxBytes,
    Duration stopTimeout) {}
