package io.supervised.engine.operator;

import io.supervised.engine.child.unit.Verdict;
import java.util.List;

/**
 * The outcome of a unit of work according to its coordinator. Part of the wire format.
 *
 * @param participants those of a commit that the coordinator still has to deliver
 */
public record UnitDecision(Verdict verdict, List<String> participants) {}
