package io.supervised.engine.core.member;

import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A host list with its quorum. A node <em>holds</em> a list if it is configured with it and is on it. Only the holders of
 * one list can bootstrap together.
 *
 * @param text as in {@link ClusterSettings#quorum()}, which is the wire format
 */
public record HostList(String text, int quorum, List<Address> addresses) {

  private static final Pattern LIST = Pattern.compile("(\\d{1,5})(?: \\(\\d+ vote\\))? of (\\S+)");
  private static final Pattern HOST = Pattern.compile("(.+):(\\d{1,5})");

  public HostList {
    addresses = List.copyOf(addresses);
  }

  /** Empty for any other text, such as that of an unlisted node. */
  public static Optional<HostList> parse(String text) {
    Matcher list = LIST.matcher(text);
    if (!list.matches()) {
      return Optional.empty();
    }
    List<Address> addresses = new ArrayList<>();
    for (String each : list.group(2).split(",", -1)) {
      Matcher host = HOST.matcher(each);
      if (!host.matches()) {
        return Optional.empty();
      }
      addresses.add(
          new Address(host.group(1), Integer.parseInt(host.group(2)) + Address.LIFE_OFFSET));
    }
    return Optional.of(new HostList(text, Integer.parseInt(list.group(1)), addresses));
  }

  public static Optional<HostList> heldBy(Member member) {
    String text = member.settings().quorum();
    return text.equals(ClusterSettings.UNLISTED) ? Optional.empty() : parse(text);
  }

  public boolean isHeldBy(Member member) {
    return text.equals(member.settings().quorum());
  }

  public boolean has(Member member) {
    return addresses.contains(member.address());
  }

  public List<Address> without(HostList other) {
    return addresses.stream()
        .filter(address -> !other.addresses.contains(address))
        .toList();
  }

  /** The number of listed hosts among these addresses. */
  public int count(Collection<Address> present) {
    int count = 0;
    for (Address address : addresses) {
      count += present.contains(address) ? 1 : 0;
    }
    return count;
  }

  /** The hosts that must grant a lease, so that the others cannot bootstrap. */
  public int floor() {
    return addresses.size() - quorum + 1;
  }

  /** The fewest holders that can bootstrap. Vacant addresses count if the quorum is all hosts. */
  public int founders() {
    return quorum == addresses.size() ? 1 : quorum;
  }

  /** The hosts that must drop this list before it can no longer bootstrap. */
  public int blockers() {
    return addresses.size() - founders() + 1;
  }

  @Override
  public String toString() {
    return text;
  }
}
