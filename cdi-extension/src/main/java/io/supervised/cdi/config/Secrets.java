package io.supervised.cdi.config;

import java.io.File;
import java.util.regex.Pattern;

/** Decides what of a configured value may appear in an error or a report. */
final class Secrets {

  static final String HIDDEN = "(secret)";

  private static final Pattern SECRET_KEY = Pattern.compile("(?i)(secret|token|password)$");
  private static final Pattern FILE_KEY = Pattern.compile("(?i)(secret.file|tls.key|key.store)$");

  /** PEM, plain or in Base64. */
  private static final Pattern PEM = Pattern.compile("-----BEGIN|^LS0tLS1");

  /** The output of {@code openssl rand}, or a key in Base64. */
  private static final Pattern ENCODED =
      Pattern.compile("[A-Za-z0-9+]{24,}|[A-Za-z0-9+/]{20,}={1,2}|[A-Za-z0-9+/\\s]{64,}=*");

  /** Credentials in a URL, or another property that has ended up in this value. */
  private static final Pattern EMBEDDED =
      Pattern.compile("(?is)(?<=://)[^/@]*(?=@)|(?<=(password|pwd|secret|token) ?=).*");

  private Secrets() {}

  static String redact(String key, String value) {
    boolean secret = SECRET_KEY.matcher(key).find() || isFileContent(key, value);
    return secret && !value.isEmpty() ? HIDDEN : EMBEDDED.matcher(value).replaceAll(HIDDEN);
  }

  /** Whether the content of a file seems to have been given in place of its path. */
  static boolean isFileContent(String key, String value) {
    return PEM.matcher(value).find()
        || (FILE_KEY.matcher(key).find()
            && ENCODED.matcher(value).matches()
            && !new File(value).exists());
  }
}
