package io.supervised.engine.child.state;

import io.supervised.Migration;
import io.supervised.Supervised;
import io.supervised.engine.base.stub.BeanAnnotations;
import io.supervised.engine.codec.json.PlainTree;
import io.supervised.engine.codec.mapping.MismatchException;
import io.supervised.engine.codec.reflect.ClassLayout;
import io.supervised.engine.codec.tree.TreeNode;
import java.io.IOException;
import java.io.InputStream;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.UUID;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The {@link Migration} method of a bean. */
record MigrationMethod(Method method) {
  static Optional<MigrationMethod> of(Class<?> bean) {
    return annotated(bean).stream()
        .filter(Method::trySetAccessible)
        .map(MigrationMethod::new)
        .findFirst();
  }

  private static List<Method> annotated(Class<?> bean) {
    return ClassLayout.hierarchy(bean).stream()
        .flatMap(type -> Stream.of(type.getDeclaredMethods()))
        .filter(method -> method.isAnnotationPresent(Migration.class))
        .toList();
  }

  /** Definition errors, one sentence each. */
  static List<String> definitionErrors(Class<?> bean, boolean hasState) {
    List<Method> methods = annotated(bean);
    Supervised supervised = BeanAnnotations.definition(bean).orElse(null);
    if (methods.isEmpty()) {
      return List.of();
    } else if (methods.size() > 1) {
      return List.of("has " + methods.size() + " @Migration methods: merge them into one");
    } else if (!hasState || (supervised != null && supervised.stateVersion() == 0)) {
      return List.of(
          "has a @Migration, which runs only for a state with a lower stateVersion: give the bean a state and raise its stateVersion");
    }
    Method method = methods.get(0);
    return Modifier.isStatic(method.getModifiers())
            && method.getReturnType() == void.class
            && List.of(method.getParameterTypes()).equals(List.of(int.class, Map.class))
        ? List.of()
        : List.of("its @Migration has the wrong signature: declare it as static void "
            + method.getName() + "(int version, Map<String, Object> state)");
  }

  /** A hash of the class that declares the method. Without its class file, the result equals no other. */
  String fingerprint() {
    Class<?> type = method.getDeclaringClass();
    try (InputStream file =
        type.getResourceAsStream("/" + type.getName().replace('.', '/') + ".class")) {
      return (file == null ? UUID.randomUUID() : UUID.nameUUIDFromBytes(file.readAllBytes()))
          .toString();
    } catch (IOException unreadable) {
      return UUID.randomUUID().toString();
    }
  }

  TreeNode apply(TreeNode root, int version, PlainTree tree) {
    Map<String, @Nullable Object> fields = tree.open(root);
    try {
      method.invoke(null, version, fields);
    } catch (ReflectiveOperationException failed) {
      Throwable cause = Objects.requireNonNullElse(failed.getCause(), failed);
      throw new MismatchException("the migration " + method.getName() + "() from version " + version
              + " threw " + cause.getClass().getName())
          .after(cause);
    }
    return tree.close(fields, root);
  }
}
