package io.supervised.engine.core;

import io.supervised.Token;
import java.io.File;
import java.io.IOException;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.net.MalformedURLException;
import java.net.URI;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import javax.tools.JavaCompiler;
import javax.tools.ToolProvider;
import org.jspecify.annotations.Nullable;

/**
 * Compiles the files of the protocol in which a {@link Rule} is broken, and runs the simulator against these and the
 * unchanged ones in a separate class loader, so that the protocol itself needs no switches.
 */
final class MutantLab {

  private static final String PACKAGE = "io.supervised.engine.core.";
  static final Path SOURCES = Path.of("src", "main", "java", "io", "supervised", "engine", "core");

  private final List<Rule> rules;

  MutantLab() throws IOException {
    this.rules = Rule.in(SOURCES);
  }

  /** Runs schedules up to the limit until one fails. Returns the violation, or the empty string. */
  String findViolation(Mutant mutant, long first, long maxSchedules, Path folder)
      throws IOException, ReflectiveOperationException {
    Path classes = compile(mutant, folder);
    URL[] locations = {url(classes), locationOf(Protocol.class), locationOf(MutantLab.class)};
    try (Loader loader = new Loader(locations)) {
      if (ReplicaMutants.ALL.contains(mutant)) {
        Method replicas = loader
            .loadClass(PACKAGE + "ReplicaWorld")
            .getDeclaredMethod("firstViolation", long.class, long.class);
        replicas.setAccessible(true);
        return (String) replicas.invoke(null, first, maxSchedules);
      }
      Method campaign = loader
          .loadClass(PACKAGE + "Campaign")
          .getDeclaredMethod("firstViolation", String.class, long.class, long.class);
      campaign.setAccessible(true);
      return (String) campaign.invoke(null, mutant.family().name(), first, maxSchedules);
    } catch (InvocationTargetException failed) {
      throw new IllegalStateException(mutant.toString(), failed.getCause());
    }
  }

  private Path compile(Mutant mutant, Path folder) throws IOException {
    Path classes = Files.createDirectories(folder.resolve("classes"));
    List<String> arguments = new ArrayList<>(
        List.of("-nowarn", "-proc:none", "-d", classes.toString(), "-cp", classPath()));
    for (var file : sources(mutant).entrySet()) {
      Path copy = folder.resolve(file.getKey().getFileName());
      arguments.add(Files.writeString(copy, file.getValue()).toString());
    }
    JavaCompiler compiler = ToolProvider.getSystemJavaCompiler();
    int result = compiler.run(null, null, null, arguments.toArray(String[]::new));
    if (result != 0) {
      throw new IllegalStateException(mutant + ": does not compile");
    }
    return classes;
  }

  /** The mutated source of each file in which a rule is broken. */
  private Map<Path, String> sources(Mutant mutant) throws IOException {
    Map<Path, String> sources = new HashMap<>();
    Set<String> missing = new TreeSet<>(mutant.rules().keySet());
    for (Rule rule : rules) {
      String code = mutant.rules().get(rule.against());
      if (code != null) {
        missing.remove(rule.against());
        String before = sources.get(rule.file());
        String source = before == null ? Files.readString(rule.file()) : before;
        sources.put(rule.file(), rule.replaceIn(source, code));
      }
    }
    if (!missing.isEmpty()) {
      throw new IllegalStateException("no rule is marked against " + missing);
    }
    return sources;
  }

  /** Only what the protocol needs, since the compiler opens every jar for every mutant. */
  private static String classPath() {
    return Stream.of(Protocol.class, Token.class, Nullable.class)
        .map(type -> Path.of(URI.create(locationOf(type).toString())).toString())
        .collect(Collectors.joining(File.pathSeparator));
  }

  private static URL locationOf(Class<?> type) {
    return type.getProtectionDomain().getCodeSource().getLocation();
  }

  private static URL url(Path path) throws MalformedURLException {
    return path.toUri().toURL();
  }

  /** Loads the protocol and its simulator itself, and everything else as usual. */
  private static final class Loader extends URLClassLoader {

    Loader(URL[] locations) {
      super(locations, MutantLab.class.getClassLoader());
    }

    @Override
    protected Class<?> loadClass(String name, boolean resolve) throws ClassNotFoundException {
      if (!name.startsWith(PACKAGE)) {
        return super.loadClass(name, resolve);
      }
      synchronized (getClassLoadingLock(name)) {
        Class<?> loaded = findLoadedClass(name);
        return loaded != null ? loaded : findClass(name);
      }
    }
  }
}
