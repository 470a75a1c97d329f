package io.supervised.cdi.config;

import java.util.Locale;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Handles the names of environment variables. Some are not settings: Kubernetes gives containers a set of variables for each Service, so
 * one named {@code supervised-transport} yields {@code SUPERVISED_TRANSPORT_PORT} with the value {@code tcp://10.0.0.1:80}.
 */
final class Variables {

  static final String PREFIX = "SUPERVISED_";

  /** The command line reads these, and may share its environment with a node. */
  static final Set<String> OF_COMMAND_LINE =
      Set.of("SUPERVISED_JAVA_OPTS", "SUPERVISED_ADMIN_URL", "SUPERVISED_ADMIN_CACERT");

  private static final String HOST = "_SERVICE_HOST";
  private static final Pattern OF_SERVICE = Pattern.compile(
      "(SUPERVISED\\w*?)_(SERVICE_HOST|SERVICE_PORT(_\\w+)?|PORT(_\\d+_(TCP|UDP|SCTP)(_(PROTO|PORT|ADDR))?)?)");
  private static final Pattern ADDRESS = Pattern.compile("(tcp|udp|sctp)://.*");

  private Variables() {}

  /** The variable that stands for a key, by the mapping that MicroProfile Config defines. */
  static String of(String key) {
    return key.replaceAll("[^A-Za-z0-9]", "_").toUpperCase(Locale.ROOT);
  }

  /** Whether Kubernetes has defined this variable for a Service. */
  static boolean isOfService(String variable, Set<String> all) {
    Matcher parts = OF_SERVICE.matcher(variable);
    return parts.matches() && all.contains(parts.group(1) + HOST);
  }

  /** Whether a value has the form of a Service address, which no setting uses. */
  static boolean isAddress(String value) {
    return ADDRESS.matcher(value).matches();
  }
}
