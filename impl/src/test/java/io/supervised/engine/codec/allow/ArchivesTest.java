package io.supervised.engine.codec.allow;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.net.URL;
import java.security.CodeSource;
import java.security.ProtectionDomain;
import java.security.cert.Certificate;
import java.util.Collections;
import java.util.Enumeration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The ways in which servers locate classes. An asterisk stands for the path of the class file. */
class ArchivesTest {

  public static class Bean {}

  public static class Refused extends RuntimeException {
    private static final long serialVersionUID = 1L;
  }

  @ParameterizedTest
  @CsvSource({
    "file:/shop/WEB-INF/classes/, file:/shop/WEB-INF/classes/, true",
    "file:/shop/WEB-INF/classes/*, file:/shop/WEB-INF/classes/*, true",
    "file:/shop/WEB-INF/classes/, file:/shop/WEB-INF/classes/*, true",
    "jar:file:/shop.ear!/lib/a.jar!/*, jar:file:/shop.ear!/lib/a.jar!/*, true",
    "jar:file:/a.jar!/*, jar:file:/a.jar!/META-INF/versions/17/*, true",
    "jar:file:/shop.ear!/lib/a.jar!/*, jar:file:/shop.ear!/lib/b.jar!/*, false",
    "file:/shop/WEB-INF/classes/*, file:/shop/WEB-INF/lib/b.jar, false"
  })
  void the_code_source_may_be_the_archive_or_the_class_file(
      String ofBean, String ofException, boolean allowed) throws IOException {
    Server server = new Server();
    assertThat(allows(
            server.define(Bean.class, ofBean, null),
            server.define(Refused.class, ofException, null)))
        .isEqualTo(allowed);
  }

  @ParameterizedTest
  @CsvSource({
    ", , jar:file:/a.jar!/*, true",
    "file:/transformed.jar, file:/a.jar, jar:file:/a.jar!/*, true",
    ", , jar:file:/b.jar!/*, false"
  })
  void the_class_file_decides_if_the_code_source_is_absent_or_another_jar(
      @Nullable String ofBean, @Nullable String ofException, String file, boolean allowed)
      throws IOException {
    Server server = new Server();
    assertThat(allows(
            server.define(Bean.class, ofBean, "jar:file:/a.jar!/*"),
            server.define(Refused.class, ofException, file)))
        .isEqualTo(allowed);
  }

  private static boolean allows(Class<?> bean, Class<?> exception) {
    return AllowList.of(List.of(), List.of())
        .withExceptionsInArchivesOf(List.of(bean))
        .allows(exception);
  }

  private static final class Server extends ClassLoader {
    private final Map<String, List<URL>> files = new HashMap<>();

    Server() {
      super(null);
    }

    Class<?> define(Class<?> type, @Nullable String codeSource, @Nullable String file)
        throws IOException {
      String path = type.getName().replace('.', '/') + ".class";
      if (file != null) {
        files.put(path, List.of(url(file, path)));
      }
      CodeSource source =
          new CodeSource(codeSource == null ? null : url(codeSource, path), (Certificate[]) null);
      try (InputStream in = type.getResourceAsStream("/" + path)) {
        byte[] bytes = in.readAllBytes();
        return defineClass(
            type.getName(), bytes, 0, bytes.length, new ProtectionDomain(source, null));
      }
    }

    private static URL url(String pattern, String path) throws IOException {
      return URI.create(pattern.replace("*", path.replace("$", "%24"))).toURL();
    }

    @Override
    protected Enumeration<URL> findResources(String name) {
      return Collections.enumeration(files.getOrDefault(name, List.of()));
    }
  }
}
