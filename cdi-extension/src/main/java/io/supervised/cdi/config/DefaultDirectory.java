package io.supervised.cdi.config;

import java.nio.file.Path;
import java.util.Objects;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Finds the directory of the store of an application that has configured none. */
final class DefaultDirectory {

  private static final String NAME = "supervised-data";

  /** The system properties that name the directory of a server: WildFly, Open Liberty, Payara or GlassFish, and TomEE. */
  private static final String[] SERVERS = {
    "jboss.server.data.dir", "server.output.dir", "com.sun.aas.instanceRoot", "catalina.base"
  };

  /** The random number in a name that Java has generated for a temporary file. */
  private static final Pattern GENERATED = Pattern.compile("\\d{9}");

  private DefaultDirectory() {}

  /** The absolute directory, below that of the server or else below the working directory. */
  static Path of(Function<String, @Nullable String> systemProperties) {
    Path temporary = absolute(Objects.requireNonNull(systemProperties.apply("java.io.tmpdir")));
    return Stream.of(SERVERS)
        .flatMap(key -> Stream.ofNullable(systemProperties.apply(key)))
        .map(DefaultDirectory::absolute)
        .filter(server -> !isUnpacked(server, temporary))
        .findFirst()
        .orElse(absolute(""))
        .resolve(NAME);
  }

  /** Payara Micro, a bootable jar and an embedded server unpack themselves again at each start, so their directories do not last. */
  private static boolean isUnpacked(Path server, Path temporary) {
    return server.startsWith(temporary)
        && GENERATED.matcher(temporary.relativize(server).getName(0).toString()).find();
  }

  private static Path absolute(String path) {
    return Path.of(path).toAbsolutePath().normalize();
  }
}
