package io.supervised.engine.base.stub;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** The instructions of one method, read from its class file (JVMS, chapter 4). */
public final class MethodCode {

  /** The size of a constant by its tag, without the tag and any text. */
  private static final String CONSTANT_SIZES = "020448822444400324422";

  private final ByteBuffer file;
  private final int[] constants;
  private int start;
  private boolean branches;

  private MethodCode(byte[] bytes) {
    file = ByteBuffer.wrap(bytes).position(8);
    constants = new int[file.getChar()];
    for (int index = 1; index < constants.length; index++) {
      constants[index] = file.position();
      int tag = file.get();
      int size = CONSTANT_SIZES.charAt(tag) - '0';
      skip(tag == 1 ? size + file.getChar(file.position()) : size);
      index += size == 8 ? 1 : 0; // a long or double takes two indexes
    }
  }

  /** Finds a method by name and descriptor; empty if its class file is unavailable, or has no code for it. */
  public static Optional<MethodCode> of(Class<?> owner, String signature) {
    try (InputStream in =
        owner.getResourceAsStream("/" + owner.getName().replace('.', '/') + ".class")) {
      return in == null
          ? Optional.empty()
          : Optional.of(new MethodCode(in.readAllBytes())).filter(code -> code.find(signature));
    } catch (IOException | IndexOutOfBoundsException unreadable) {
      return Optional.empty(); // the caller reports it
    }
  }

  private boolean find(String signature) {
    skip(6);
    skip(2 * file.getChar()); // interfaces
    for (int table = 0; table < 2; table++) { // fields, then methods
      for (int members = file.getChar(); members > 0; members--) {
        skip(2);
        boolean wanted = (text(file.getChar()) + text(file.getChar())).equals(signature);
        for (int attributes = file.getChar(); attributes > 0; attributes--) {
          if (text(file.getChar()).equals("Code") && wanted) {
            enterCode();
            return true;
          }
          skip(file.getInt());
        }
      }
    }
    return false;
  }

  private void enterCode() {
    skip(8);
    start = file.position() + 4;
    skip(file.getInt());
    skip(8 * file.getChar()); // exception handlers
    for (int attributes = file.getChar(); attributes > 0; attributes--) {
      branches |= text(file.getChar()).equals("StackMapTable");
      skip(file.getInt());
    }
  }

  private void skip(int bytes) {
    file.position(file.position() + bytes);
  }

  private String text(int index) {
    return new String(
        file.array(), constants[index] + 3, file.getChar(constants[index] + 1), UTF_8);
  }

  public int length() {
    return file.getInt(start - 4);
  }

  /** Whether there is more than one path through the method. */
  boolean branches() {
    return branches;
  }

  public int byteAt(int position) {
    return Byte.toUnsignedInt(file.get(start + position));
  }

  int jumpTarget(int position) {
    return position + file.getShort(start + position + 1);
  }

  /** The method that an instruction invokes, as in {@code java/util/List.size()I}; empty for any other bytes. */
  public String invoked(int position) {
    int index = file.getChar(start + position + 1);
    if (byteAt(position) < 0xb6 || byteAt(position) > 0xb9 || index >= constants.length) {
      return "";
    }
    int method = constants[index];
    if (file.get(method) != 10 && file.get(method) != 11) {
      return "";
    }
    return member(method);
  }

  /** The field that a field instruction accesses, as in {@code java/awt/Point.xI}. */
  public String accessed(int position) {
    return member(constants[file.getChar(start + position + 1)]);
  }

  /** The binary names of all classes that the method's class uses or declares. */
  public Stream<String> mentionedClasses() {
    return IntStream.of(constants)
        .filter(constant -> constant > 0 && file.get(constant) == 7)
        .mapToObj(constant -> text(file.getChar(constant + 1)).replace('/', '.'));
  }

  private String member(int constant) {
    int owner = constants[file.getChar(constant + 1)];
    int signature = constants[file.getChar(constant + 3)];
    return text(file.getChar(owner + 1)) + "." + text(file.getChar(signature + 1))
        + text(file.getChar(signature + 3));
  }
}
