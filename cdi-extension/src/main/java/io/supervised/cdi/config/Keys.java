package io.supervised.cdi.config;

import io.supervised.engine.base.text.Durations;
import io.supervised.engine.base.text.Quotes;
import io.supervised.engine.node.options.Setting;
import java.time.Duration;
import java.time.format.DateTimeParseException;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * Reads typed values of keys. Each problem is collected with its key, its value and the expected form; an invalid value is replaced by its
 * default, so that reading continues.
 */
final class Keys {

  static final String PREFIX = "supervised.";
  private static final Pattern OURS = Pattern.compile("(%[^.]+\\.)?supervised\\.");
  private static final Pattern INVISIBLE = Pattern.compile("[^!-~]");

  private static final Pattern QUOTE = Pattern.compile("[\"\u201c\u201d\u201e]|^'|'$");

  /** The keys that select the store, the discovery or the credentials. They must not be empty, and {@code off} leaves them unset. */
  private static final Pattern SELECTING = Pattern.compile(
      "supervised\\.((store\\.|transport\\.|quorum\\.)?data-source|store\\.path|admin\\.token"
          + "|transport\\.(hosts|dns|secret|secret-file)"
          + "|(transport|admin)\\.tls\\.(certificate|key|trust|key-store|trust-store))");

  private final Settings settings;
  private final List<String> problems = new ArrayList<>();
  private final Set<String> quoted = new TreeSet<>();
  private final Set<String> known = new TreeSet<>();
  private final ProductionDefaults production = new ProductionDefaults(this::configured);

  Keys(Settings settings) {
    this.settings = settings;
  }

  List<String> problems() {
    return List.copyOf(problems);
  }

  Optional<String> text(String key, String form, Predicate<String> valid) {
    Optional<String> value = raw(key);
    if (value.isPresent() && !valid.test(value.get())) {
      problem(key, value.get(), form);
      return Optional.empty();
    }
    return value;
  }

  /** Reads one of a set of words, and returns it in lower case. An underscore stands for a hyphen, as in the constants of the API. */
  Optional<String> word(String key, String form, Predicate<String> valid) {
    return text(key, form, given -> valid.test(keyword(given))).map(Keys::keyword);
  }

  static String keyword(String given) {
    return low(given).replace('_', '-');
  }

  /** Reads a value that may contain quotes, and warns if they seem to be meant as delimiters. */
  Optional<String> warningOfQuotes(String key) {
    Optional<String> value = raw(key);
    if (value.filter(Quotes::surroundAnItem).isPresent() && quoted.add(key)) {
      ConfigLog.LOG.quoted(key);
    }
    return value;
  }

  private static String low(String word) {
    return word.toLowerCase(Locale.ROOT);
  }

  /** Reads one of two words; the first is the default. */
  String choice(String key, String usual, String other) {
    return word(key, "'" + usual + "' or '" + other + "'", Set.of(usual, other)::contains)
        .orElse(usual);
  }

  int number(String key, int least, int most, int fallback) {
    return optionalNumber(key, least, most).orElse(fallback);
  }

  Optional<Integer> optionalNumber(String key, int least, int most) {
    Optional<String> value = raw(key);
    if (value.isEmpty()) {
      return Optional.empty();
    }
    try {
      int number = Integer.parseInt(value.get());
      if (number >= least && number <= most) {
        return Optional.of(number);
      }
    } catch (NumberFormatException notANumber) {
      // reported below
    }
    problem(key, value.get(), "an integer from " + least + " to " + most);
    return Optional.empty();
  }

  boolean flag(String key, boolean fallback) {
    return word(key, "'true' or 'false'", Set.of("true", "false")::contains)
        .map(Boolean::parseBoolean)
        .orElse(fallback);
  }

  Duration duration(String key, Duration fallback) {
    return duration(
        key,
        Duration.ofNanos(1),
        Duration.ofDays(1),
        "a positive duration of at most 24h",
        fallback);
  }

  Duration duration(String key, Duration least, Duration most, String form, Duration fallback) {
    Optional<String> value = raw(key);
    if (value.isEmpty()) {
      return fallback;
    }
    try {
      Duration duration = Durations.parse(value.get());
      if (duration.compareTo(least) >= 0 && duration.compareTo(most) <= 0) {
        return duration;
      }
    } catch (DateTimeParseException notADuration) {
      // reported below
    }
    problem(key, value.get(), form + "; use the units ms, s, m, h and d, as in 5s, or ISO-8601");
    return fallback;
  }

  void problem(String key, String value, String expected) {
    add(ConfigLog.LOG.invalid(
        key,
        Secrets.redact(key, value),
        QUOTE.matcher(value).find()
            ? expected + ". Remove the quotes, which are part of the value"
            : expected));
  }

  void add(String problem) {
    if (!problems.contains(problem)) {
      problems.add(problem);
    }
  }

  /** Detects a file in another encoding, whose keys look like valid ones but contain invisible characters. */
  void checkEncoding() {
    for (String key : settings.keys()) {
      String seen = INVISIBLE.matcher(key).replaceAll("");
      boolean hidden = OURS.matcher(seen).lookingAt() && !OURS.matcher(key).lookingAt();
      // after a byte-order mark, an indented line is read as the value of an invisible key
      boolean indented =
          seen.isEmpty() && !key.isEmpty() && settings.value(key).orElse("").startsWith(PREFIX);
      if (hidden || indented) {
        boolean wide = key.indexOf('\0') >= 0;
        add(ConfigLog.LOG.notReadable(
            settings.source(key),
            wide ? "UTF-16" : "a form with invisible characters before a key"));
      }
    }
  }

  /** Reports each key that was never read. */
  void checkUnknown() {
    new UnknownKeys(settings, known).check(this::add);
  }

  /** Whether the node runs in a pod, to which Kubernetes gives the address of its API server. */
  boolean isOnKubernetes() {
    return settings.value("KUBERNETES_SERVICE_HOST").isPresent();
  }

  /** All settings under our prefix. Hides secrets, and the values of keys that no reader has asked for: those may be mistyped secrets. */
  List<Setting> given() {
    Set<String> variables = known.stream().map(Variables::of).collect(Collectors.toSet());
    return settings.keys().stream()
        .filter(key -> key.startsWith(PREFIX) || key.startsWith(Variables.PREFIX))
        .map(key -> new Setting(
            key,
            variables.contains(Variables.of(key))
                ? Secrets.redact(key, settings.value(key).orElse(""))
                : "(unknown key)",
            settings.source(key)))
        .toList();
  }

  /** Reads the name of a data source. */
  Optional<String> dataSource(String key) {
    return text(
        key, "the JNDI name of a DataSource, or the name of its bean", Keys::isDataSourceName);
  }

  static boolean isDataSourceName(String text) {
    return !text.isBlank() && !text.contains("\"");
  }

  /** The items of a comma-separated value. Each invalid one is a problem, which names the expected form. */
  List<String> items(String key, String form, Predicate<String> valid) {
    List<String> items = new ArrayList<>();
    for (String each : raw(key).orElse("").split(",", -1)) {
      String item = each.trim();
      if (valid.test(item)) {
        items.add(item);
      } else if (!item.isEmpty()) {
        problem(key, item, form);
      }
    }
    return items;
  }

  /** The configured value of a key, or else the one that {@code supervised.data-source} implies. */
  Optional<String> raw(String key) {
    return configured(key).or(() -> production.of(key));
  }

  private Optional<String> configured(String key) {
    boolean first = known.add(key);
    // a variable that was filled from a file may start with its byte-order mark
    Optional<String> value =
        settings.value(key).map(text -> text.replace("\uFEFF", "").trim());
    if (first && value.isEmpty()) {
      checkAbsent(key);
    }
    return value.filter(
        text -> !(text.equalsIgnoreCase("off") && SELECTING.matcher(key).matches()));
  }

  private void checkAbsent(String key) {
    if (settings.isBlank(key) && SELECTING.matcher(key).matches()) {
      add(ConfigLog.LOG.emptySelection(key, ConfigLog.LOG.orOff()));
    } else if (settings.isBlank(key) && key.equals(ConfigReader.CLUSTER_NAME)) {
      add(ConfigLog.LOG.emptySelection(key, ""));
    } else {
      settings.withoutValue(key).ifPresent(written -> withoutValue(key, written));
    }
  }

  private void withoutValue(String key, String written) {
    if (written.isBlank()) {
      ConfigLog.LOG.empty(key);
    } else {
      problem(key, written, "a value for each variable, or a default as in ${NAME:value}");
    }
  }
}
