package io.supervised.engine.admin;

import io.supervised.engine.base.format.FormatGate;
import io.supervised.engine.core.member.FormatLevels;
import io.supervised.engine.core.member.Member;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * The format level that the cluster uses, and the level that each member supports.
 *
 * @param byNode by the name of the member
 */
public record FormatReport(int level, Map<String, Integer> byNode) {

  public static FormatReport of(FormatGate gate, List<Member> members) {
    return new FormatReport(
        gate.level(),
        members.stream().collect(Collectors.toMap(Member::name, FormatLevels::of, Math::min)));
  }

  /** Empty if the node has left meanwhile. */
  Optional<Integer> levelOf(String node) {
    return Optional.ofNullable(byNode.get(node));
  }
}
