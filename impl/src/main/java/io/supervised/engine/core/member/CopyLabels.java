package io.supervised.engine.core.member;

import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.UUID;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The labels by which a node announces where its copy of the registry comes from. Earlier releases relay them unchanged. */
public final class CopyLabels {

  /** The node stores its entries in a database that all members share. */
  public static final String DATABASE = "supervised.store:database";

  /** The process has served a segment in an earlier incarnation. */
  public static final String SURVIVOR = "supervised.process:survivor";

  /** The process has found entries in the directory of its host. */
  public static final String OWN_JOURNALS = "supervised.process:own-journals";

  /** The process has found entries in the directory that all nodes share. */
  public static final String ALL_JOURNALS = "supervised.process:all-journals";

  private static final String ROUND = "supervised.process:round:";
  private static final String WRITER = "supervised.process:writer:";
  private static final Pattern ROUND_FORM = Pattern.compile(Pattern.quote(ROUND) + "(\\d{1,18})");
  private static final Pattern WRITER_FORM = Pattern.compile(Pattern.quote(WRITER)
      + "(\\p{XDigit}{8}(?:-\\p{XDigit}{4}){3}-\\p{XDigit}{12}):(\\d{1,5}):(.+)");

  private CopyLabels() {}

  /**
   * The last epoch of which a process was a member in an earlier incarnation.
   *
   * @param writers the nodes that may have writes that it lacks, with their addresses
   */
  public record Membership(long round, Map<NodeId, Address> writers) {

    /** Empty if the process has not been a member before. */
    public static Optional<Membership> of(Member member) {
      Map<NodeId, Address> writers = new TreeMap<>();
      for (String label : member.labels()) {
        Matcher writer = WRITER_FORM.matcher(label);
        if (writer.matches()) {
          writers.put(
              new NodeId(UUID.fromString(writer.group(1))),
              new Address(writer.group(3), Integer.parseInt(writer.group(2))));
        }
      }
      return member.labels().stream()
          .map(ROUND_FORM::matcher)
          .filter(Matcher::matches)
          .findAny()
          .map(round -> new Membership(Long.parseLong(round.group(1)), writers));
    }

    /** These labels, with this membership in place of an earlier one. */
    public Set<String> announce(Set<String> labels) {
      Set<String> all = new TreeSet<>(labels);
      all.removeIf(label -> label.startsWith(ROUND) || label.startsWith(WRITER));
      all.add(ROUND + round);
      writers.forEach((node, address) ->
          all.add(WRITER + node.incarnation() + ":" + address.port() + ":" + address.host()));
      return all;
    }
  }

  public static boolean usesDatabase(Member member) {
    return member.labels().contains(DATABASE);
  }

  /** Whether the process has found entries in a directory. */
  public static boolean isRestored(Member member) {
    return member.labels().contains(OWN_JOURNALS) || hasReadAllJournals(member);
  }

  public static boolean hasReadAllJournals(Member member) {
    return member.labels().contains(ALL_JOURNALS);
  }

  /** Whether the node has all that its host has received as a member, in memory or from a directory of its own. */
  public static boolean hasOwnCopy(Member member) {
    return member.labels().contains(SURVIVOR) || member.labels().contains(OWN_JOURNALS);
  }
}
