package io.supervised.cdi.config;

import io.supervised.engine.base.text.Spelling;
import java.util.HashMap;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Collectors;

/**
 * Examines the keys that no reader has asked for. A misspelled key is a problem, because the node would run without its setting. Any other
 * may belong to another release or application, and causes a warning.
 */
final class UnknownKeys {

  private static final String PRODUCT = "supervised";

  /** The keys below these prefixes continue with a name that the application has chosen. */
  private static final Set<String> NAMED =
      Set.of("supervised.bean.", "supervised.queue.", "supervised.supervisors.");

  /** The keys of the store and of the discovery, by the letters that remain if one of their words is omitted. */
  private static final Map<String, String> SHORTENED = Map.of(
      "supervisedhosts", TransportReader.HOSTS,
      "superviseddns", TransportReader.DNS,
      "supervisedpath", StoreReader.PATH,
      "supervisedstore", StoreReader.PATH);

  private final Settings settings;
  private final Set<String> known;
  private final Set<String> variables;
  private final Map<String, String> byLetters = new HashMap<>();

  UnknownKeys(Settings settings, Set<String> known) {
    this.settings = settings;
    this.known = known;
    this.variables = known.stream().map(Variables::of).collect(Collectors.toSet());
    known.forEach(key -> byLetters.put(letters(key), key));
  }

  void check(Consumer<String> problems) {
    Set<String> given = settings.keys();
    for (String key : given) {
      if (!isUnknown(key, given)) {
        continue;
      }
      boolean variable = key.equals(Variables.of(key));
      Optional<String> meant = meantBy(key).or(() -> unsetSelection(key));
      if (meant.isEmpty()) {
        warnOf(key, variable);
      } else if (!hasValueOf(key, meant.get())) {
        problems.accept(ConfigLog.LOG.misspelled(
            key, settings.source(key), variable ? Variables.of(meant.get()) : meant.get()));
      }
    }
  }

  /** Some implementations also list each variable as a key, which is then reported under the name of the variable. */
  private boolean isUnknown(String key, Set<String> given) {
    return key.equals(Variables.of(key))
        ? !variables.contains(key)
            && !Variables.OF_COMMAND_LINE.contains(key)
            && !Variables.isOfService(key, given)
        : !known.contains(key) && !given.contains(Variables.of(key));
  }

  private void warnOf(String key, boolean variable) {
    String low = key.toLowerCase(Locale.ROOT);
    if (key.startsWith(Variables.PREFIX) && variable) {
      ConfigLog.LOG.unknown(key, suggestion(key, variables));
    } else if (low.startsWith(Keys.PREFIX)) {
      ConfigLog.LOG.unknown(key, suggestion(low, known));
    }
  }

  /**
   * Names a key with the same last word, because a word in the middle is easily omitted. Any other key would be a guess, since a misspelled one
   * is refused.
   */
  private static String suggestion(String key, Set<String> candidates) {
    String last = key.substring(Math.max(key.lastIndexOf('.'), key.lastIndexOf('_')));
    Set<String> alike =
        candidates.stream().filter(each -> each.endsWith(last)).collect(Collectors.toSet());
    return alike.isEmpty() ? "" : ConfigLog.LOG.similar(Spelling.nearest(key, alike));
  }

  /** The known key that differs only by case, separators or a slip. A key of an inactive profile has none. */
  private Optional<String> meantBy(String key) {
    String letters = letters(key);
    String firstWord = key.toLowerCase(Locale.ROOT).split("[^a-z]", 2)[0];
    if (!firstWord.startsWith(PRODUCT) && Spelling.distance(firstWord, PRODUCT) > 1) {
      return Optional.empty();
    }
    return Spelling.closeTo(letters, byLetters.keySet())
        .map(byLetters::get)
        .filter(near -> letters.equals(letters(near)) || !differsInName(key, near));
  }

  /**
   * The key that selects the store or the discovery, if the given one shortens it or has a JDBC URL. If that key is set, the given one may be a
   * variable that the application refers to.
   */
  private Optional<String> unsetSelection(String key) {
    if (!key.startsWith(Keys.PREFIX) && !key.startsWith(Variables.PREFIX)) {
      return Optional.empty();
    } else if (settings.value(key).filter(value -> value.startsWith("jdbc:")).isPresent()) {
      return Optional.of(ProductionDefaults.KEY)
          .filter(meant -> isUnset(meant)
              && isUnset(StoreReader.DATA_SOURCE)
              && isUnset(TransportReader.DATA_SOURCE));
    }
    return Optional.ofNullable(SHORTENED.get(letters(key))).filter(this::isUnset);
  }

  private boolean isUnset(String key) {
    return settings.value(key).isEmpty() && !settings.isMasked(key);
  }

  /** A similar name may be that of a bean, a queue or a supervisor which this release or service lacks. */
  private static boolean differsInName(String key, String near) {
    String variable = Variables.of(key);
    return variable.endsWith(Variables.of(near.substring(near.lastIndexOf('.'))))
        && NAMED.stream().map(Variables::of).anyMatch(variable::startsWith);
  }

  /** Such a spelling is in effect, as MicroProfile Config also accepts a variable in lower case. */
  private boolean hasValueOf(String key, String meant) {
    return settings.value(key).isPresent() && settings.value(key).equals(settings.value(meant));
  }

  private static String letters(String key) {
    return key.toLowerCase(Locale.ROOT).replaceAll("[^a-z0-9]", "");
  }
}
