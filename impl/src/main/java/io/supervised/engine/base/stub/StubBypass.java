package io.supervised.engine.base.stub;

import java.io.DataInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.lang.reflect.Field;
import java.lang.reflect.Member;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/**
 * Finds the members of a bean that a class accesses in a way that bypasses the stub: fields, and private methods, which
 * a class in the same file can call. Such access reaches the stub's own fields, which are never set. The constant pool
 * of the class names every member that its code uses.
 */
public final class StubBypass {

  private static final int MAGIC = 0xCAFEBABE;

  /** A constant pool entry: a text, or the indexes of one or two other entries. */
  private record Constant(int tag, String text, int first, int second) {}

  private final List<Constant> pool = new ArrayList<>();

  private StubBypass() {}

  /** Returns the accessed members, such as {@code Cart.total}; also empty if the class file cannot be read. */
  public static List<String> of(Class<?> user, Class<?> bean) {
    StubBypass reader = new StubBypass();
    String file = user.getName().substring(user.getName().lastIndexOf('.') + 1) + ".class";
    try (InputStream code = user.getResourceAsStream(file)) {
      if (code != null) {
        reader.read(new DataInputStream(code));
      }
    } catch (IOException | RuntimeException unreadable) {
      return List.of();
    }
    List<String> used = new ArrayList<>();
    for (Class<?> at = bean; at != null && at != Object.class; at = at.getSuperclass()) {
      Stream<Field> fields = Stream.of(at.getDeclaredFields());
      Stream<Method> methods = Stream.of(at.getDeclaredMethods())
          .filter(method -> Modifier.isPrivate(method.getModifiers()));
      Stream.<Member>concat(fields, methods)
          .filter(member -> !Modifier.isStatic(member.getModifiers()))
          .filter(member -> reader.refersTo(member, bean))
          .map(member -> bean.getSimpleName() + "." + member.getName())
          .forEach(used::add);
    }
    return used;
  }

  private void read(DataInputStream in) throws IOException {
    if (in.readInt() != MAGIC) {
      throw new IOException("no class file");
    }
    in.readInt(); // the version
    int size = in.readUnsignedShort();
    pool.add(new Constant(0, "", 0, 0));
    while (pool.size() < size) {
      Constant next = constant(in);
      pool.add(next);
      if (next.tag() == 5 || next.tag() == 6) {
        pool.add(next); // a long or double takes two indexes
      }
    }
  }

  private static Constant constant(DataInputStream in) throws IOException {
    int tag = in.readUnsignedByte();
    return switch (tag) {
      case 1 -> new Constant(tag, in.readUTF(), 0, 0);
      case 5, 6 -> new Constant(tag, "", in.readInt(), in.readInt());
      case 7, 8, 16, 19, 20 -> new Constant(tag, "", in.readUnsignedShort(), 0);
      case 15 -> new Constant(tag, "", in.readUnsignedByte(), in.readUnsignedShort());
      case 3, 4, 9, 10, 11, 12, 17, 18 ->
        new Constant(tag, "", in.readUnsignedShort(), in.readUnsignedShort());
      default -> throw new IOException("unknown constant " + tag);
    };
  }

  private boolean refersTo(Member member, Class<?> bean) {
    String owner = bean.getName().replace('.', '/');
    int kind = member instanceof Field ? 9 : 10;
    String type = member instanceof Method method
        ? StubMethods.descriptor(method)
        : ((Field) member).getType().descriptorString();
    return pool.stream().filter(use -> use.tag() == kind).anyMatch(use -> {
      Constant signature = pool.get(use.second());
      return text(pool.get(use.first()).first()).equals(owner)
          && text(signature.first()).equals(member.getName())
          && text(signature.second()).equals(type);
    });
  }

  private String text(int index) {
    return pool.get(index).text();
  }
}
