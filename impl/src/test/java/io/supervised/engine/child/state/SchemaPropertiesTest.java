package io.supervised.engine.child.state;

import static org.assertj.core.api.Assertions.assertThat;

import io.supervised.Keep;
import io.supervised.engine.codec.snapshot.Snapshot;
import java.lang.reflect.Constructor;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Random;
import java.util.function.BiConsumer;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import javax.tools.ToolProvider;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Generated values in generated pairs of releases. {@code -Dschemas=200} tries more, from {@code -Dschemas.seed}. */
@Tag("slow")
class SchemaPropertiesTest {
  private static final int FIRST_SEED = Integer.getInteger("schemas.seed", 1);
  private static final int SCHEMAS = Integer.getInteger("schemas", 6);
  private static final int VALUES = 5;

  @Test
  void releases_that_take_turns_rebuilding_a_state_lose_nothing(@TempDir Path folder)
      throws Exception {
    StringBuilder source = new StringBuilder(GeneratedSchema.HEADER);
    IntStream.range(FIRST_SEED, FIRST_SEED + SCHEMAS)
        .forEach(seed -> source.append(new GeneratedSchema(seed).source("Bean" + seed)));
    Path file = Files.writeString(folder.resolve("Values.java"), source);
    Path api =
        Path.of(Keep.class.getProtectionDomain().getCodeSource().getLocation().toURI());
    assertThat(ToolProvider.getSystemJavaCompiler()
            .run(null, null, null, "-proc:none", "-cp", api.toString(), file.toString()))
        .isZero();
    try (URLClassLoader loader =
        new URLClassLoader(new URL[] {folder.toUri().toURL()}, getClass().getClassLoader())) {
      for (int seed = FIRST_SEED; seed < FIRST_SEED + SCHEMAS; seed++) {
        for (long value : new Random(seed).longs(VALUES).toArray()) {
          try {
            takeTurns(
                List.of(
                    loader.loadClass("Bean" + seed + "_0"), loader.loadClass("Bean" + seed + "_1")),
                value);
          } catch (RuntimeException | AssertionError failed) {
            throw new AssertionError("-Dschemas=1 -Dschemas.seed=" + seed + " fails", failed);
          }
        }
      }
    }
  }

  private static void takeTurns(List<Class<?>> releases, long value) throws Exception {
    Snapshot saved = Release.save(edit(create(releases.get(0)), value, 0));
    for (int turn = 1; turn <= 4; turn++) {
      Class<?> type = releases.get(turn % 2);
      Release<Supplier<?>> release = new Release<Supplier<?>>(create(type)).restore(saved);
      if (turn > 1) { // by now each release has filled its own fields
        assertThat(release.bean.get())
            .usingRecursiveComparison()
            .withStrictTypeChecking()
            .isEqualTo(edit(create(type), value, turn - 1).get());
      }
      edit(release.bean, value, turn);
      saved = release.take();
      assertThat(new Release<>(create(type)).restore(saved).take().bytes())
          .isEqualTo(saved.bytes());
      assertThat(release.parse(StateJson.show(saved), saved).bytes()).isEqualTo(saved.bytes());
    }
  }

  private static Supplier<?> create(Class<?> type) throws ReflectiveOperationException {
    Constructor<?> constructor = type.getDeclaredConstructor();
    constructor.setAccessible(true);
    return (Supplier<?>) constructor.newInstance();
  }

  @SuppressWarnings("unchecked")
  private static Supplier<?> edit(Supplier<?> bean, long value, int edit) {
    ((BiConsumer<Long, Integer>) bean).accept(value, edit);
    return bean;
  }
}
