package io.supervised.engine.child;

import java.util.Map;

/**
 * The call statistics of a node's children for the last minute. Its name and components are part of the wire format.
 *
 * @param counted whether the node counts calls, which it does only if it has an admin endpoint
 * @param beans by bean name, covering all children of the bean on the node, including those that have ended
 * @param children selected children, by name
 * @param work the current work of the requested children, by name
 */
public record CallReport(
    boolean counted,
    Map<String, CallFigures> beans,
    Map<String, CallFigures> children,
    Map<String, ChildWork> work) {}
