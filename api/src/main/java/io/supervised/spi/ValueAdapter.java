package io.supervised.spi;

/**
 * Maps a class that Supervised cannot copy to one that it can, and back. Each CDI bean of this type applies to arguments, results,
 * exceptions, states, cluster-wide events, reminders and messages, at any depth.
 *
 * <pre>{@code
 * @ApplicationScoped
 * public class PathAdapter implements ValueAdapter<Path, String> {
 *   public String toStored(Path path) { return path.toString(); }
 *   public Path fromStored(String text) { return Path.of(text); }
 * }
 * }</pre>
 *
 * <p>The adapter applies to the objects of exactly {@code T}, or to those of all subtypes if {@code T} is abstract or an interface. The
 * adapter of the most specific type wins, and an adapter of the application takes precedence over a built-in one. The node stores the
 * {@code S}, to which the allow-list, the size limits and the rules for changing a state between releases apply. The classes that
 * {@code S} names are allowed as if a method of a supervised bean declared them.
 *
 * <p>For a generic class, {@code T} may be raw or have wildcards; the adapter applies whatever the type arguments of a value are. It also
 * applies if {@code @Typed} omits this interface. Quarkus fails the build if it has dropped this interface from the bean's types.
 *
 * <p>The deployment fails if two beans adapt the same type, or if {@code T} is an enum, an array, or a JDK value or collection that
 * Supervised stores itself. The bean must be {@code @ApplicationScoped}, {@code @Singleton} or {@code @Dependent}, and deployed on all
 * nodes; a node uses one instance. It must be thread-safe, and must neither call children nor modify its arguments.
 *
 * <p>The node calls both methods before it accepts a value. If one of them throws or returns null, the value is refused with a {@link
 * io.supervised.SerializationException}. The adapter is responsible for the copy being equal to the original.
 *
 * <p>The built-in adapters use the libraries of the application:
 *
 * <ul>
 *   <li>A {@code JsonValue} of Jakarta JSON Processing is stored as maps, lists and scalars, and is copied with the
 *       default {@code JsonProvider}.
 *   <li>A {@code JsonNode} of Jackson 2 or 3, also of a relocated copy, has the same form. Each number keeps its node
 *       class and digits. A subclass of a standard node needs an adapter of the application.
 *   <li>A generated protobuf message or a {@code ByteString} is stored as its bytes. The class of the message must be
 *       allowed, and a message with extensions is refused.
 *   <li>Guava's immutable lists, sets, maps, bimaps, multisets, multimaps and tables are stored as JDK collections, and
 *       keep their order and comparator. A table is ordered by row.
 *   <li>A {@code ByteBuffer} keeps all bytes up to its capacity, its position, limit, mark and byte order. A slice
 *       becomes an independent buffer.
 *   <li>A {@code Charset} is stored as its name.
 *   <li>A {@code Map.Entry} is stored as a map with one entry. The entry of a map arrives as a
 *       {@code SimpleImmutableEntry}.
 * </ul>
 *
 * @param <T> the class that is adapted
 * @param <S> the class that is stored in its place
 */
public interface ValueAdapter<T, S> {

  /**
   * Returns the form in which a value is stored and sent. Equal values should have equal forms, so that an unchanged state is not saved
   * again.
   *
   * @param value never null
   * @return the stored form, never null
   */
  S toStored(T value);

  /**
   * Creates the value that a form stands for.
   *
   * @param stored a result of {@link #toStored} or a copy of it, possibly from another release; never null
   * @return the value, never null
   */
  T fromStored(S stored);
}
