package io.supervised.engine.cluster.patch;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;

import io.supervised.engine.base.failure.MessageParser;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.lang.reflect.Modifier;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.infinispan.Cache;
import org.jgroups.JChannel;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.objectweb.asm.ClassReader;
import org.objectweb.asm.Handle;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.Type;
import org.objectweb.asm.tree.ClassNode;
import org.objectweb.asm.tree.FieldInsnNode;
import org.objectweb.asm.tree.InvokeDynamicInsnNode;
import org.objectweb.asm.tree.MethodInsnNode;
import org.objectweb.asm.tree.MethodNode;

/**
 * Resolves everything that the cluster area needs of Infinispan and JGroups against the jars on the class path. The compiler sees neither
 * reflection nor an override that a library has stopped calling, and the JVM links a member only at its first use.
 */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class PatchLinkageTest {

  private static final String AREA = "io/supervised/engine/cluster";

  /** A member, whose signature is its name and its descriptor. */
  private record Reference(String owner, String signature) {}

  private final Map<String, List<ClassNode>> hierarchies = new HashMap<>();
  private final Set<String> usedByLibraries = new HashSet<>();
  private List<ClassNode> ours;

  @BeforeAll
  void readClasses() throws Exception {
    ours = classes(location(LibraryCheck.class).resolve(AREA)).toList();
    readLibrary(JChannel.class, "org/jgroups");
    for (String part : List.of(
        "conflict",
        "container",
        "commands/functional",
        "commands/write",
        "factories",
        "interceptors",
        "notifications/cachelistener",
        "partitionhandling",
        "persistence/manager",
        "topology",
        "util/logging/events",
        "configuration/cache")) {
      readLibrary(Cache.class, "org/infinispan/" + part);
    }
  }

  @ParameterizedTest
  @EnumSource
  void a_reflected_field_exists_in_each_instance(PrivateField field) {
    assertThat(Modifier.isStatic(field.resolve().getModifiers())).isFalse();
  }

  @ParameterizedTest
  @EnumSource
  void infinispan_calls_an_intercepted_method(InterceptedMethod method) {
    assertThat(usedByLibraries)
        .contains(method.resolve().getName() + Type.getMethodDescriptor(method.resolve()));
  }

  @Test
  void no_other_class_uses_reflection() {
    assertThat(ours)
        .filteredOn(type -> references(type)
            .anyMatch(member -> member.owner().matches("java/lang/reflect/(Field|Method|Proxy)")))
        .extracting(type -> type.name.substring(AREA.length()))
        .containsOnly("/patch/PrivateField", "/patch/InterceptedMethod");
  }

  @Test
  void each_referenced_member_exists() {
    assertThat(ours.stream()
            .flatMap(PatchLinkageTest::references)
            .filter(member -> isLibrary(member.owner()) || member.owner().startsWith(AREA))
            .filter(member -> hierarchy(member.owner()).stream()
                .limit(member.signature().startsWith("<init>") ? 1 : Long.MAX_VALUE)
                .noneMatch(type -> declares(type, member.signature())))
            .distinct())
        .isEmpty();
  }

  /** A method whose signature has changed upstream overrides nothing, and nothing calls it. */
  @Test
  void each_override_is_still_called() {
    Set<String> usedByUs = new HashSet<>();
    ours.forEach(type -> references(type).forEach(member -> usedByUs.add(member.signature())));
    assertThat(subclassesOfLibraries())
        .flatMap(type -> type.methods.stream()
            .filter(method -> mayOverride(type, method))
            .filter(method -> !isListener(method))
            .map(method -> method.name + method.desc)
            .filter(signature -> !isCalled(type, signature, usedByUs))
            .map(signature -> type.name + "." + signature)
            .toList())
        .isEmpty();
  }

  private static boolean isListener(MethodNode method) {
    return method.visibleAnnotations != null
        && method.visibleAnnotations.stream()
            .anyMatch(annotation -> annotation.desc.startsWith("Lorg/infinispan/notifications/"));
  }

  @Test
  void each_abstract_method_is_implemented() {
    for (ClassNode type : subclassesOfLibraries()) {
      Set<String> missing = new HashSet<>();
      Set<String> implemented = new HashSet<>();
      hierarchy(type.name).stream()
          .flatMap(declaring -> declaring.methods.stream())
          .forEach(method ->
              (isAbstract(method) ? missing : implemented).add(method.name + method.desc));
      missing.removeAll(implemented);
      assertThat(missing).as(type.name).isEmpty();
    }
  }

  @Test
  void the_libraries_contain_the_texts_that_patches_match() {

    assertThat(new String(bytes("org/infinispan/util/logging/events/Messages_$bundle"), ISO_8859_1))
        .contains(MessageParser.SPLIT_BRAIN + ": Lost at least half")
        .contains(MessageParser.LOST_DATA.stream().map(id -> id + ": Lost data").toList());
  }

  private static boolean mayOverride(ClassNode type, MethodNode method) {
    boolean accessor = type.recordComponents != null
        && type.recordComponents.stream().anyMatch(component -> component.name.equals(method.name));
    return (method.access & (Opcodes.ACC_PRIVATE | Opcodes.ACC_STATIC)) == 0
        && !method.name.equals("<init>")
        && !accessor;
  }

  private boolean isCalled(ClassNode type, String signature, Set<String> usedByUs) {
    if (inherited(type, name -> name.startsWith("java/"), signature).findAny().isPresent()) {
      return true;
    }
    List<MethodNode> overridden =
        inherited(type, PatchLinkageTest::isLibrary, signature).toList();
    return overridden.isEmpty()
        ? usedByUs.contains(signature)
        : usedByLibraries.contains(signature)
            || overridden.stream().allMatch(PatchLinkageTest::isAbstract);
  }

  private List<ClassNode> subclassesOfLibraries() {
    List<ClassNode> found = ours.stream()
        .filter(type -> (type.access & Opcodes.ACC_ABSTRACT) == 0)
        .filter(type -> hierarchy(type.name).stream().anyMatch(each -> isLibrary(each.name)))
        .toList();
    assertThat(found).extracting(type -> type.name).contains(AREA + "/patch/SuspectVerifier");
    return found;
  }

  private Stream<MethodNode> inherited(ClassNode type, Predicate<String> from, String signature) {
    return hierarchy(type.name).stream()
        .filter(declaring -> from.test(declaring.name))
        .flatMap(declaring -> declaring.methods.stream())
        .filter(method -> signature.equals(method.name + method.desc));
  }

  /** A class, followed by all its supertypes. */
  private List<ClassNode> hierarchy(String name) {
    List<ClassNode> types = hierarchies.get(name);
    if (types == null) {
      ClassNode type = parse(bytes(name), ClassReader.SKIP_CODE);
      types = new ArrayList<>(List.of(type));
      for (String parent : Stream.concat(
              Stream.ofNullable(type.superName), type.interfaces.stream())
          .toList()) {
        types.addAll(hierarchy(parent));
      }
      hierarchies.put(name, types);
    }
    return types;
  }

  private static boolean isLibrary(String type) {
    return type.startsWith("org/jgroups/") || type.startsWith("org/infinispan/");
  }

  private static boolean isAbstract(MethodNode method) {
    return (method.access & Opcodes.ACC_ABSTRACT) != 0;
  }

  private static boolean declares(ClassNode type, String signature) {
    return Stream.concat(
            type.methods.stream().map(method -> method.name + method.desc),
            type.fields.stream().map(field -> field.name + field.desc))
        .anyMatch(signature::equals);
  }

  private static Stream<Reference> references(ClassNode type) {
    List<Reference> found = new ArrayList<>();
    type.methods.forEach(method -> method.instructions.forEach(instruction -> {
      if (instruction instanceof MethodInsnNode call) {
        found.add(new Reference(call.owner, call.name + call.desc));
      } else if (instruction instanceof FieldInsnNode access) {
        found.add(new Reference(access.owner, access.name + access.desc));
      } else if (instruction instanceof InvokeDynamicInsnNode lambda) {
        for (Object argument : lambda.bsmArgs) {
          if (argument instanceof Handle target) {
            found.add(new Reference(target.getOwner(), target.getName() + target.getDesc()));
          }
        }
      }
    }));
    return found.stream();
  }

  private void readLibrary(Class<?> member, String folder) throws Exception {
    try (FileSystem jar = FileSystems.newFileSystem(location(member))) {
      classes(jar.getPath(folder))
          .flatMap(PatchLinkageTest::references)
          .forEach(used -> usedByLibraries.add(used.signature()));
    }
  }

  private static Path location(Class<?> type) throws Exception {
    return Path.of(type.getProtectionDomain().getCodeSource().getLocation().toURI());
  }

  private static Stream<ClassNode> classes(Path folder) throws IOException {
    List<byte[]> found = new ArrayList<>();
    try (Stream<Path> files = Files.walk(folder)) {
      for (Path file : files.filter(each -> each.toString().endsWith(".class")).toList()) {
        found.add(Files.readAllBytes(file));
      }
    }
    return found.stream()
        .map(bytes -> parse(bytes, ClassReader.SKIP_DEBUG | ClassReader.SKIP_FRAMES));
  }

  private static ClassNode parse(byte[] bytes, int options) {
    ClassNode type = new ClassNode();
    new ClassReader(bytes).accept(type, options);
    return type;
  }

  private static byte[] bytes(String type) {
    try (InputStream file = PatchLinkageTest.class.getResourceAsStream("/" + type + ".class")) {
      assertThat(file).as(type).isNotNull();
      return file.readAllBytes();
    } catch (IOException unreadable) {
      throw new UncheckedIOException(unreadable);
    }
  }
}
