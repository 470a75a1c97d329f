package io.supervised.engine.base.problem;

import java.time.Instant;

/**
 * A node that should be a member and is not.
 *
 * @param name empty for a listed host that this node has not seen as a member
 */
public record MissingNode(String name, String address, Instant since) {}
