package io.supervised.tck.server;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.supervised.Keep;
import jakarta.enterprise.inject.Stereotype;
import jakarta.inject.Inject;
import jakarta.servlet.http.HttpServlet;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import javax.tools.ToolProvider;

/** Builds two releases of an application whose classes have the same names. {@code <<a|b>>} is a in release 1 and b in release 2. */
final class ShopRelease {
  private static final String SOURCE = """
      package shop;
      @jakarta.servlet.annotation.WebServlet("/*")
      public class Shop extends jakarta.servlet.http.HttpServlet {
        @jakarta.inject.Inject io.supervised.Supervisor supervisor;

        protected void doGet(jakarta.servlet.http.HttpServletRequest request, jakarta.servlet.http.HttpServletResponse response)
            throws java.io.IOException {
          String order = request.getQueryString();
          response.getWriter().print(order == null
              ? "release <<1|2>>, nodes " + supervisor.nodes().size()
              : supervisor.child(Order.class, order).proxy().add());
        }

        record <<Line(String article, int count)|Item(long count, int gifts, String article)>> {}

        @io.supervised.Supervised(onDemand = true, durability = io.supervised.Durability.EACH_CALL)
        public static class Order {
          @io.supervised.Keep <<int sum|@io.supervised.FormerNames("sum") long total>>;
          @io.supervised.Keep <<java.util.List<Line> |java.util.List<Item> >> lines =
              java.util.List.of(new <<Line("book", 0)|Item(0, 0, "book")>>);
          <<@io.supervised.Keep int coupons;|>>

          /** Returns the release, the number of calls that it has handled, and two counts of all calls. */
          public String add() {
            var old = lines.get(0);
            var line = new <<Line("book", old.count() + 1)|Item(old.count() + 1, old.gifts() + 1, "book")>>;
            lines = java.util.List.of(line);
            return <<"1 " + ++coupons|"2 " + line.gifts()>> + " " + ++<<sum|total>> + " " + line.count();
          }
        }
      }
      """;

  private ShopRelease() {}

  static Path war(int release, Path parent) throws IOException {
    Path folder = Files.createDirectories(parent.resolve("release-" + release));
    Path source = Files.writeString(
        folder.resolve("Shop.java"), SOURCE.replaceAll("<<(.*?)\\|(.*?)>>", "$" + release));
    List<String> classPath = new ArrayList<>();
    for (Class<?> api : List.of(Keep.class, HttpServlet.class, Inject.class, Stereotype.class)) {
      classPath.add(ClassFiles.sourceOf(api).toString());
    }
    assertThat(ToolProvider.getSystemJavaCompiler()
            .run(
                null,
                null,
                null,
                "-proc:none",
                "--release",
                "17",
                "-cp",
                String.join(File.pathSeparator, classPath),
                "-d",
                folder.toString(),
                source.toString()))
        .isZero();
    Path war = folder.resolve("shop.war");
    try (JarFileWriter out = new JarFileWriter(war);
        Stream<Path> classes = Files.list(folder.resolve("shop"))) {
      for (Path file : classes.toList()) {
        out.add("WEB-INF/classes/shop/" + file.getFileName(), Files.readAllBytes(file));
      }
      for (Path jar : Archives.libraries()) {
        out.add("WEB-INF/lib/" + jar.getFileName(), Files.readAllBytes(jar));
      }
      out.add("WEB-INF/beans.xml", new byte[0]);
      out.add(
          "WEB-INF/classes/META-INF/microprofile-config.properties",
          "supervised.cluster.name=shop".getBytes(UTF_8));
    }
    return war;
  }
}
