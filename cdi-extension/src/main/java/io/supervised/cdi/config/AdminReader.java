package io.supervised.cdi.config;

import io.supervised.engine.node.options.AdminOptions;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/** Reads {@code supervised.admin.*} and {@code supervised.health.*}. */
record AdminReader(Keys keys) {

  private static final String ADDRESS = "supervised.admin.address";
  private static final String TOKEN = "supervised.admin.token";
  private static final String TOKEN_FORM = "at least 16 characters without spaces";
  private static final int HIGHEST_PORT = 65_535 - AdminOptions.PORTS;

  AdminOptions admin() {
    AdminOptions defaults = AdminOptions.defaults();
    Optional<Integer> port = keys.optionalNumber("supervised.admin.port", 1024, HIGHEST_PORT);
    String address = keys.text(ADDRESS, "an address of this machine", AdminReader::isAddress)
        .orElse(defaults.address());
    Optional<String> token = keys.text(TOKEN, TOKEN_FORM, text -> text.matches("\\S{16,}"));
    token.ifPresent(valid -> keys.warningOfQuotes(TOKEN));
    if (port.isPresent() && token.isEmpty() && !isLoopback(address)) {
      keys.problem(
          TOKEN, "", TOKEN_FORM + ", since other machines can reach " + ADDRESS + "=" + address);
    }
    return new AdminOptions(
        port.orElse(defaults.port()),
        address,
        token,
        keys.flag("supervised.health.quorum", false),
        List.of(),
        new CredentialsReader(keys).adminCertificate(),
        keys.duration(
            "supervised.health.certificate-warning",
            Duration.ZERO,
            Duration.ofDays(365),
            "a duration of up to 365d",
            defaults.certificateWarning()));
  }

  private static boolean isAddress(String text) {
    try {
      return InetAddress.getByName(text) != null;
    } catch (UnknownHostException unknown) {
      return false;
    }
  }

  private static boolean isLoopback(String address) {
    try {
      return InetAddress.getByName(address).isLoopbackAddress();
    } catch (UnknownHostException unknown) {
      return false;
    }
  }
}
