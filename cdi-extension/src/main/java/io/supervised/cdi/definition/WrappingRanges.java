package io.supervised.cdi.definition;

import com.cronutils.model.CronType;
import com.cronutils.model.definition.CronDefinitionBuilder;
import com.cronutils.model.field.CronFieldName;
import com.cronutils.model.field.constraint.FieldConstraints;
import com.cronutils.model.field.definition.FieldDefinition;
import java.util.Comparator;
import java.util.Iterator;
import java.util.Locale;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** Rewrites ranges such as {@code 22-6}, which cron-utils refuses or ignores. {@code SUN-THU} is one too, because it reads Sunday as 7. */
final class WrappingRanges {

  private static final Pattern FIELD = Pattern.compile("\\S+");
  private static final Pattern RANGE =
      Pattern.compile("(?<![^,])(\\w{1,3})-(\\w{1,3})(?:/(\\d{1,3}))?(?![^,])");

  private WrappingRanges() {}

  /** Replaces each valid range that wraps by the list of its values, and leaves all other text as it is. */
  static String asLists(String expression, CronType syntax) {
    Iterator<FieldDefinition> fields =
        CronDefinitionBuilder.instanceDefinitionFor(syntax).getFieldDefinitions().stream()
            .filter(field -> field.getFieldName() != CronFieldName.YEAR)
            .sorted(Comparator.comparingInt(field -> field.getFieldName().getOrder()))
            .iterator();
    return FIELD
        .matcher(expression)
        .replaceAll(text -> Matcher.quoteReplacement(
            fields.hasNext() ? asLists(text.group(), fields.next()) : text.group()));
  }

  private static String asLists(String text, FieldDefinition field) {
    return RANGE.matcher(text).replaceAll(range -> asList(range, field));
  }

  private static String asList(MatchResult range, FieldDefinition field) {
    FieldConstraints limits = field.getConstraints();
    Integer from = value(range.group(1), limits);
    Integer to = value(range.group(2), limits);
    int step = range.group(3) == null ? 1 : Integer.parseInt(range.group(3));
    if (from == null || to == null || from <= to || !limits.isPeriodInRange(step)) {
      return range.group();
    }
    // The limits do not give the cycle: crontab has two numbers for Sunday, and cron4j a day 0.
    int first = field.getFieldName() == CronFieldName.DAY_OF_MONTH ? 1 : limits.getStartRange();
    int cycle =
        field.getFieldName() == CronFieldName.DAY_OF_WEEK ? 7 : limits.getEndRange() - first + 1;
    return IntStream.iterate(from, value -> value <= to + cycle, value -> value + step)
        .mapToObj(value -> Integer.toString(first + (value - first) % cycle))
        .collect(Collectors.joining(","));
  }

  private static @Nullable Integer value(String text, FieldConstraints limits) {
    Integer value = text.matches("\\d+")
        ? Integer.valueOf(text)
        : limits.getStringMappingValue(text.toUpperCase(Locale.ROOT));
    return value != null && limits.isInRange(value) ? value : null;
  }
}
