package io.supervised.junit;

import java.io.ByteArrayInputStream;
import java.io.File;
import java.io.IOException;
import java.io.InputStream;
import java.net.URISyntaxException;
import java.net.URL;
import java.net.URLClassLoader;
import java.net.URLConnection;
import java.net.URLStreamHandler;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Enumeration;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * The class loader of a node. It presents the classes of a WAR project as a bean archive: a server discovers them with {@code
 * WEB-INF/beans.xml} or without a descriptor, whereas a Java SE container requires {@code META-INF/beans.xml}.
 */
final class NodeClassLoader extends URLClassLoader {

  private static final String DESCRIPTOR = "META-INF/beans.xml";

  /** The output directories of Maven and Gradle. */
  private static final List<Path> OUTPUTS =
      List.of(Path.of("target/classes"), Path.of("build/classes/java/main"));

  private static final List<String> BUILD_FILES =
      List.of("pom.xml", "build.gradle", "build.gradle.kts");
  private static final Pattern WAR_PACKAGING =
      Pattern.compile("(?m)<packaging>\\s*war\\s*<|(id|plugin)[ (:]+['\"]war['\"]|^\\s*war\\s*$");

  NodeClassLoader(ClassLoader parent) {
    super(new URL[0], parent);
  }

  @Override
  public Enumeration<URL> findResources(String name) throws IOException {
    List<URL> descriptors = new ArrayList<>();
    if (name.equals(DESCRIPTOR)) {
      for (Path classes : classDirectories()) {
        Path project = projectOf(classes);
        if (project != null && isWar(project) && !Files.exists(classes.resolve(DESCRIPTOR))) {
          descriptors.add(alias(classes.resolve(DESCRIPTOR), descriptorOf(project)));
        }
      }
    }
    return Collections.enumeration(descriptors);
  }

  private Set<Path> classDirectories() throws IOException {
    Set<Path> directories = new LinkedHashSet<>();
    for (URL root : Collections.list(getParent().getResources(""))) {
      if (root.getProtocol().equals("file")) {
        try {
          directories.add(Path.of(root.toURI()));
        } catch (URISyntaxException unescaped) {
          directories.add(new File(root.getPath()).toPath());
        }
      }
    }
    return directories;
  }

  private static @Nullable Path projectOf(Path classes) {
    return OUTPUTS.stream()
        .filter(classes::endsWith)
        .map(output -> classes.resolve("../".repeat(output.getNameCount())).normalize())
        .findFirst()
        .orElse(null);
  }

  private static boolean isWar(Path project) throws IOException {
    for (String name : BUILD_FILES) {
      Path build = project.resolve(name);
      if (Files.exists(build)
          && WAR_PACKAGING
              .matcher(Files.readString(build, StandardCharsets.ISO_8859_1))
              .find()) {
        return true;
      }
    }
    return Files.isDirectory(project.resolve("src/main/webapp"));
  }

  /** An empty descriptor selects the discovery mode {@code annotated}, as a missing one does in a server. */
  private static byte[] descriptorOf(Path project) throws IOException {
    Path descriptor = project.resolve("src/main/webapp/WEB-INF/beans.xml");
    return Files.exists(descriptor) ? Files.readAllBytes(descriptor) : new byte[0];
  }

  /** The container derives the root of the archive from the path of the URL, and reads the descriptor from its stream. */
  @SuppressWarnings("deprecation") // URL.of refuses a handler for files
  private static URL alias(Path location, byte[] content) throws IOException {
    return new URL(null, location.toUri().toString(), new URLStreamHandler() {
      @Override
      protected URLConnection openConnection(URL url) {
        return new URLConnection(url) {
          @Override
          public void connect() {
            connected = true;
          }

          @Override
          public InputStream getInputStream() {
            return new ByteArrayInputStream(content);
          }
        };
      }
    });
  }
}
