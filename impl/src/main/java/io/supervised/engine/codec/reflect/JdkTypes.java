package io.supervised.engine.codec.reflect;

import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The classes of the JDK that calls may use without naming them: values, collections in common use, exceptions. */
public final class JdkTypes {
  /* Included: classes that only hold data and have no side effects when deserialized, and their serial proxies.
   * Excluded: URL, whose hash code resolves host names; Collections.nCopies, which expands a few bytes to any number
   *           of elements; classes that an application can name in a signature if it needs them.
   * Listed by name, because many are private to the JDK; no application can define a class in these packages. */

  private static final Set<String> NAMES = Stream.of(
          in("java.lang.", """
              Object Class Enum Number Boolean Byte Character Short Integer Long Float Double
              String String$CaseInsensitiveComparator StringBuilder StringBuffer StackTraceElement"""),
          in("java.math.", "BigDecimal BigInteger MathContext RoundingMode"),
          in(
              "java.net.",
              "Inet4Address Inet6Address InetAddress InetSocketAddress SocketAddress URI"),
          in("java.util.", """
              AbstractMap$SimpleEntry AbstractMap$SimpleImmutableEntry ArrayDeque ArrayList Arrays$ArrayList BitSet
              Calendar CollSer Comparators$NaturalOrderComparator Currency Date EnumMap EnumSet EnumSet$SerializationProxy
              GregorianCalendar HashMap HashSet Hashtable JapaneseImperialCalendar JumboEnumSet LinkedHashMap LinkedHashSet LinkedList Locale Optional
              OptionalDouble OptionalInt OptionalLong PriorityQueue RegularEnumSet SimpleTimeZone Stack TimeZone TreeMap TreeSet UUID Vector"""),
          in("java.util.Collections$", """
              EmptyList EmptyMap EmptySet ReverseComparator ReverseComparator2 SetFromMap
              SingletonList SingletonMap SingletonSet"""),
          in("java.util.Collections$Unmodifiable", """
              Collection List Map NavigableMap NavigableMap$EmptyNavigableMap NavigableSet
              NavigableSet$EmptyNavigableSet RandomAccessList SequencedCollection SequencedMap SequencedSet Set
              SortedMap SortedSet Map$UnmodifiableEntrySet"""),
          in("java.util.Collections$Synchronized", """
              Collection List Map NavigableMap NavigableSet RandomAccessList Set SortedMap SortedSet"""),
          in("java.util.ImmutableCollections$", "List12 ListN Map1 MapN Set12 SetN"),
          in("java.util.concurrent.", """
              ConcurrentHashMap ConcurrentHashMap$CollectionView ConcurrentHashMap$KeySetView
              ConcurrentHashMap$Segment ConcurrentLinkedDeque ConcurrentLinkedQueue ConcurrentSkipListMap
              ConcurrentSkipListSet CopyOnWriteArrayList CopyOnWriteArraySet TimeUnit"""),
          in(
              "java.util.concurrent.atomic.",
              "AtomicBoolean AtomicInteger AtomicLong AtomicReference"),
          // the serial form of ConcurrentHashMap still contains empty segment locks
          in("java.util.concurrent.locks.", """
              AbstractOwnableSynchronizer AbstractQueuedSynchronizer ReentrantLock ReentrantLock$NonfairSync
              ReentrantLock$Sync"""),
          in("java.sql.", "Date Time Timestamp"),
          in("sun.util.", "BuddhistCalendar calendar.ZoneInfo")) // for Calendar and TimeZone
      .flatMap(names -> names)
      .collect(Collectors.toUnmodifiableSet());

  /** The values of Kotlin's standard library. Its collection classes are internal, so no signature can name them. */
  private static final Set<String> KOTLIN =
      in("kotlin.", """
      Pair Triple Unit ranges.CharRange ranges.IntRange ranges.LongRange collections.EmptyList collections.EmptyMap collections.EmptySet
      collections.builders.SerializedCollection collections.builders.SerializedMap enums.EnumEntriesSerializationProxy
      comparisons.NaturalOrderComparator comparisons.ReverseOrderComparator""").collect(Collectors.toUnmodifiableSet());

  private static final Set<String> PACKAGES_OF_EXCEPTIONS = Set.of(
      "java.io",
      "java.lang",
      "java.net",
      "java.nio",
      "java.nio.channels",
      "java.nio.charset",
      "java.nio.file",
      "java.sql",
      "java.text",
      "java.util",
      "java.util.concurrent");

  private JdkTypes() {}

  /** Whether a non-array class may be deserialized. */
  public static boolean isAllowed(Class<?> type) {
    return NAMES.contains(type.getName())
        || KOTLIN.contains(type.getName())
        || type.getPackageName().startsWith("java.time")
        || isException(type);
  }

  private static boolean isException(Class<?> type) {
    return Throwable.class.isAssignableFrom(type)
        && PACKAGES_OF_EXCEPTIONS.contains(type.getPackageName());
  }

  /** Whether a class belongs to the JDK, so that its fields are not the application's concern. */
  public static boolean isJdkClass(Class<?> type) {
    String module = type.getModule().getName();
    return module != null && (module.startsWith("java.") || module.startsWith("jdk."));
  }

  private static Stream<String> in(String prefix, String names) {
    return Stream.of(names.split("\\s+", -1)).map(name -> prefix + name);
  }
}
