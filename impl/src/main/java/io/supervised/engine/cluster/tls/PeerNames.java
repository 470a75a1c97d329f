package io.supervised.engine.cluster.tls;

import java.net.InetAddress;
import java.net.UnknownHostException;
import java.security.cert.CertificateException;
import java.security.cert.CertificateParsingException;
import java.security.cert.X509Certificate;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.wildfly.security.x500.X500;
import org.wildfly.security.x500.util.X500PrincipalUtil;

/**
 * Restricts peers by the names in their certificates, because a CA may sign for more than one cluster. In a pattern, {@code *}
 * matches any characters. Matching is case-insensitive.
 */
final class PeerNames {

  private static final Set<Integer> NAMES = Set.of(2, 6, 7); // DNS names, URIs, IP addresses
  private static final Pattern IPV6 =
      Pattern.compile("\\[?(\\p{XDigit}*:[\\p{XDigit}:.]+)(%[\\w.-]+)?]?");

  private final List<String> patterns;
  private final Pattern accepted;

  PeerNames(Collection<String> patterns) {
    this.patterns = List.copyOf(patterns);
    this.accepted = Pattern.compile(
        this.patterns.stream().map(PeerNames::expression).collect(Collectors.joining("|")),
        Pattern.CASE_INSENSITIVE);
  }

  private static String expression(String pattern) {
    return Stream.of(canonical(pattern).split("\\*", -1))
        .map(Pattern::quote)
        .collect(Collectors.joining(".*"));
  }

  /** An IPv6 address has many spellings. The brackets keep the JDK from asking the DNS. */
  private static String canonical(String name) {
    Matcher literal = IPV6.matcher(name);
    try {
      return literal.matches()
          ? InetAddress.getByName("[" + literal.group(1) + "]").getHostAddress()
          : name;
    } catch (UnknownHostException notAnAddress) {
      return name;
    }
  }

  /** Throws if the certificate has none of the names. */
  void check(X509Certificate certificate) throws CertificateException {
    List<String> names = of(certificate);
    if (names.stream()
        .noneMatch(name -> accepted.matcher(name).matches()
            || accepted.matcher(canonical(name)).matches())) {
      throw new CertificateException(
          "its certificate is for " + names + ", but the allowed peers are " + patterns);
    }
  }

  /** The common name of a certificate, and its alternative names. */
  static List<String> of(X509Certificate certificate) throws CertificateParsingException {
    List<String> names = new ArrayList<>();
    names.addAll(List.of(X500PrincipalUtil.getAttributeValues(
        certificate.getSubjectX500Principal(), X500.OID_AT_COMMON_NAME)));
    Collection<List<?>> alternatives = certificate.getSubjectAlternativeNames();
    if (alternatives != null) {
      alternatives.stream()
          .filter(alternative -> NAMES.contains(alternative.get(0)))
          .forEach(alternative -> names.add(String.valueOf(alternative.get(1))));
    }
    return names;
  }
}
