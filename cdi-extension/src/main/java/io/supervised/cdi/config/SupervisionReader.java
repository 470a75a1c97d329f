package io.supervised.cdi.config;

import io.supervised.Restart;
import io.supervised.RestartLimit;
import io.supervised.Supervised;
import io.supervised.engine.base.text.Durations;
import io.supervised.engine.child.bean.BeanPolicy;
import io.supervised.engine.child.bean.NodeLabels;
import io.supervised.engine.child.bean.RebalanceRule;
import io.supervised.engine.child.executor.ServerExecutor;
import io.supervised.engine.child.executor.ThreadKind;
import io.supervised.engine.child.mailbox.StuckCallLimits;
import io.supervised.engine.node.options.SupervisionOptions;
import io.supervised.engine.segment.RestartBackoff;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * Reads the settings for children that crash or hang, for the node and for each bean.
 *
 * @param inheritsDefaults whether the application's defaults for all beans apply
 */
record SupervisionReader(Keys keys, boolean inheritsDefaults) {

  private static final Duration SHORTEST = Duration.ofMillis(1);
  private static final Duration SECOND = Duration.ofSeconds(1);
  private static final Duration DAY = Duration.ofDays(1);
  private static final Duration YEAR = Duration.ofDays(365);
  private static final String UP_TO_A_DAY = "a duration from 1ms to 24h";
  private static final String UP_TO_A_YEAR = "a positive duration of at most 365d";
  static final String EXECUTOR = "supervised.executor";
  private static final String OFF = "off";
  private static final String UNLIMITED = "unlimited";
  private static final int MOST_RESTARTS = 1_000;
  private static final int MOST_IN_A_GIVEN_WINDOW = 3;
  private static final Map<String, Restart> RULES = Map.of(
      "permanent", Restart.PERMANENT,
      "transient", Restart.TRANSIENT,
      "temporary", Restart.TEMPORARY);

  private static final Map<String, ThreadKind> KINDS = Map.of(
      "auto", ThreadKind.AUTO, "platform", ThreadKind.PLATFORM, "virtual", ThreadKind.VIRTUAL);

  // ---- node settings

  SupervisionOptions node(ExecutorLookup lenders) {
    SupervisionOptions defaults = SupervisionOptions.defaults();
    return new SupervisionOptions(
        backoff(defaults.backoff()),
        new StuckCallLimits(
            limit("supervised.call.stuck-after", defaults.stuckCallLimits().stuckAfter()),
            limit("supervised.call.abandon-after", defaults.stuckCallLimits().abandonAfter())),
        threads(defaults.threads()),
        serverExecutor(lenders),
        new StateReader(keys).maxSize(),
        keys.duration(
            "supervised.names.remember-ended",
            SECOND,
            YEAR,
            "a duration from 1s to 365d",
            defaults.rememberEnded()),
        memoryLimit(defaults.memoryLimit()));
  }

  private int memoryLimit(int usual) {
    return keys.word(
            "supervised.memory.limit",
            "a percentage of the heap from 10% to 99%, or '" + OFF + "'",
            given -> given.equals(OFF) || given.matches("[1-9]\\d ?%?"))
        .map(given -> given.equals(OFF)
            ? SupervisionOptions.NO_MEMORY_LIMIT
            : Integer.parseInt(given.substring(0, 2)))
        .orElse(usual);
  }

  private ThreadKind threads(ThreadKind usual) {
    return keys.word("supervised.threads", "'auto', 'platform' or 'virtual'", KINDS::containsKey)
        .map(given -> KINDS.getOrDefault(given, usual))
        .orElse(usual);
  }

  private Optional<ServerExecutor> serverExecutor(ExecutorLookup lenders) {
    Optional<String> name = keys.raw(EXECUTOR);
    try {
      return name.map(lenders::find);
    } catch (IllegalArgumentException none) {
      keys.problem(
          EXECUTOR,
          name.orElse(""),
          "the JNDI name of a ManagedExecutorService, such as"
              + " java:comp/DefaultManagedExecutorService; the lookup found "
              + none.getMessage());
      return Optional.empty();
    }
  }

  private RestartBackoff backoff(RestartBackoff usual) {
    String key = "supervised.restart.backoff-min";
    Duration first = keys.duration(key, SHORTEST, DAY, UP_TO_A_DAY, usual.initial());
    Duration longest =
        keys.duration("supervised.restart.backoff-max", SHORTEST, DAY, UP_TO_A_DAY, usual.max());
    if (first.compareTo(longest) > 0) {
      keys.problem(
          key,
          Durations.format(first),
          "at most supervised.restart.backoff-max, " + Durations.format(longest));
      return usual;
    }
    return new RestartBackoff(first, longest);
  }

  private Optional<Duration> limit(String key, Optional<Duration> usual) {
    if (keys.raw(key).filter(OFF::equalsIgnoreCase).isPresent()) {
      return Optional.empty();
    }
    return keys.raw(key)
        .map(given -> keys.duration(key, SHORTEST, YEAR, UP_TO_A_YEAR + ", or '" + OFF + "'", YEAR))
        .or(() -> usual);
  }

  // ---- bean settings

  /** The bean's keys override the annotation. The defaults for all beans apply where the annotation has its default values. */
  BeanPolicy policy(String bean, BeanPolicy annotated, boolean saysMostRestarts) {
    return new BeanPolicy(
        restart(bean, annotated.restart()),
        limit(bean, annotated.limit(), saysMostRestarts),
        shutdownTimeout(bean, annotated.shutdownTimeout()),
        annotated.keepOn(),
        annotated.groupPosition(),
        rebalance(bean, annotated.rebalance()),
        annotated.onDemand().map(usual -> new OnDemandReader(keys).rules(bean, usual)),
        new NodeLabels(
            labels(of(bean, "required-labels"), annotated.labels().required()),
            labels(of(bean, "preferred-labels"), annotated.labels().preferred())));
  }

  private Set<String> labels(String key, Set<String> annotated) {
    return keys.text(key, LabelList.FORM, given -> LabelList.parse(given).isPresent())
        .flatMap(LabelList::parse)
        .orElse(annotated);
  }

  private RebalanceRule rebalance(String bean, RebalanceRule annotated) {
    RebalanceRule builtIn = RebalanceRule.WHEN_IDLE;
    RebalanceRule usual =
        inherited(rebalanceRule("supervised.defaults.rebalance", builtIn), builtIn);
    return rebalanceRule(of(bean, "rebalance"), annotated.equals(builtIn) ? usual : annotated);
  }

  private RebalanceRule rebalanceRule(String key, RebalanceRule fallback) {
    return keys.text(key, RebalanceRule.FORMS, given -> parseRebalance(given).isPresent())
        .flatMap(SupervisionReader::parseRebalance)
        .orElse(fallback);
  }

  /** The case of a duration matters, unlike that of a keyword. */
  private static Optional<RebalanceRule> parseRebalance(String given) {
    return RebalanceRule.parse(given.matches("[A-Za-z_-]+") ? Keys.keyword(given) : given);
  }

  private Restart restart(String bean, Restart annotated) {
    Restart usual =
        inherited(rule("supervised.defaults.restart", Restart.PERMANENT), Restart.PERMANENT);
    return rule(of(bean, "restart"), annotated == Restart.PERMANENT ? usual : annotated);
  }

  private Restart rule(String key, Restart fallback) {
    return keys.word(key, "'permanent', 'transient' or 'temporary'", RULES::containsKey)
        .map(given -> RULES.getOrDefault(given, fallback))
        .orElse(fallback);
  }

  private RestartLimit limit(String bean, RestartLimit annotated, boolean saysMost) {
    Duration builtIn = BeanPolicy.DEFAULT.limit().window();
    Duration usual = inherited(window("supervised.defaults.restart-window", builtIn), builtIn);
    Duration window = window(
        of(bean, "restart-window"),
        annotated.window().equals(builtIn) ? usual : annotated.window());
    int usualMost = most( // a custom window implies a limit
        "supervised.defaults.max-restarts",
        window.equals(builtIn) ? Supervised.UNLIMITED : MOST_IN_A_GIVEN_WINDOW);
    return new RestartLimit(
        most(
            of(bean, "max-restarts"),
            saysMost ? annotated.maxRestarts() : inherited(usualMost, Supervised.UNLIMITED)),
        window);
  }

  private int most(String key, int fallback) {
    return keys.word(
            key,
            "a number from 0 to " + MOST_RESTARTS + ", or '" + UNLIMITED + "'",
            SupervisionReader::isLimit)
        .map(given -> given.equals(UNLIMITED) ? Supervised.UNLIMITED : Integer.parseInt(given))
        .orElse(fallback);
  }

  private static boolean isLimit(String given) {
    return given.equals(UNLIMITED)
        || (given.matches("\\d{1,4}") && Integer.parseInt(given) <= MOST_RESTARTS);
  }

  private Duration window(String key, Duration fallback) {
    return keys.duration(key, SHORTEST, DAY, UP_TO_A_DAY, fallback);
  }

  private Optional<Duration> shutdownTimeout(String bean, Optional<Duration> annotated) {
    String own = of(bean, "shutdown-timeout");
    String usual = "supervised.defaults.shutdown-timeout";
    Optional<Duration> fallback = annotated.or(() -> inherited(timeout(usual), Optional.empty()));
    keys.raw(usual); // marks the key as known even if no bean needs it
    return timeout(own).or(() -> fallback);
  }

  private Optional<Duration> timeout(String key) {
    return keys.raw(key)
        .map(given -> keys.duration(key, Duration.ofNanos(1), YEAR, UP_TO_A_YEAR, YEAR));
  }

  private <T> T inherited(T applicationDefault, T builtIn) {
    return inheritsDefaults ? applicationDefault : builtIn;
  }

  private static String of(String bean, String member) {
    return "supervised.bean." + bean + "." + member;
  }
}
