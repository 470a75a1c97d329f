package io.supervised.workflow;

import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** A statement of a generated workflow, which {@link Interpreter} executes. */
record Program(Shape shape, String name, List<Program> body, List<Program> handler) {

  private static final int OPERATIONS = 4;

  /** The operations come first. Those from {@code LOOP} on have a body, and those from {@code CATCH_FAILURE} on also have a handler. */
  enum Shape {
    CALL,
    UNIT,
    SLEEP,
    AWAIT,
    FAIL,
    LOOP,
    FORWARD_CLOSE,
    RESOURCE,
    ON_FAILURE,
    ON_END,
    CATCH_FAILURE,
    CATCH_EXCEPTION,
    CATCH_THROWABLE;

    boolean registers() {
      return this == ON_FAILURE || this == ON_END;
    }
  }

  static List<Program> generate(Random random) {
    return block(random, "s", 3, false);
  }

  private static List<Program> block(Random random, String prefix, int depth, boolean cleanUp) {
    return IntStream.range(0, depth == 3 ? 1 + random.nextInt(4) : random.nextInt(3))
        .mapToObj(at -> statement(random, prefix + at, depth, cleanUp))
        .toList();
  }

  private static Program statement(Random random, String name, int depth, boolean cleanUp) {
    Shape shape = Shape.values()[random.nextInt(depth == 0 ? OPERATIONS : Shape.values().length)];
    if (random.nextInt(4) == 0 || (cleanUp && (shape == Shape.FAIL || shape.registers()))) {
      shape = Shape.CALL;
    }
    return new Program(
        shape,
        name,
        shape.compareTo(Shape.LOOP) < 0
            ? List.of()
            : block(random, name + "b", depth - 1, cleanUp || shape.registers()),
        shape.compareTo(Shape.CATCH_FAILURE) < 0
            ? List.of()
            : block(random, name + "h", depth - 1, cleanUp));
  }

  /** The blocks that lack one statement, or have its body in its place. */
  static Stream<List<Program>> smaller(List<Program> block) {
    return IntStream.range(0, block.size())
        .boxed()
        .flatMap(at -> block.get(at).replacements().map(replacement -> {
          List<Program> changed = new ArrayList<>(block.subList(0, at));
          changed.addAll(replacement);
          changed.addAll(block.subList(at + 1, block.size()));
          return changed;
        }));
  }

  private Stream<List<Program>> replacements() {
    return Stream.concat(
        Stream.of(List.of(), body),
        Stream.concat(
                smaller(body).map(less -> new Program(shape, name, less, handler)),
                smaller(handler).map(less -> new Program(shape, name, body, less)))
            .map(List::of));
  }

  @Override
  public String toString() {
    return shape + " " + name + (body.isEmpty() && handler.isEmpty() ? "" : body + "" + handler);
  }
}
