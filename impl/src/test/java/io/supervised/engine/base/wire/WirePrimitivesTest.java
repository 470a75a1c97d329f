package io.supervised.engine.base.wire;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.ByteArrayOutputStream;
import java.io.DataOutputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class WirePrimitivesTest {

  @Test
  void primitives_have_the_bytes_of_a_data_output_stream() throws IOException {
    for (String text :
        List.of("", "plain\u007f", "a\0b", "\u0080ä€", "😀", "lone \ud83d", "x".repeat(65_535))) {
      ByteArrayOutputStream expected = new ByteArrayOutputStream();
      DataOutputStream data = new DataOutputStream(expected);
      data.writeByte(200);
      data.writeUTF(text);
      data.writeInt(-2);
      data.writeLong(Long.MIN_VALUE + 3);
      WireOutput out = new WireOutput(0);
      out.writeByte(200);
      out.writeUTF(text);
      out.writeInt(-2);
      out.writeLong(Long.MIN_VALUE + 3);
      assertThat(out.toByteArray()).isEqualTo(expected.toByteArray());

      WireInput in = new WireInput(expected.toByteArray());
      assertThat(in.readUnsignedByte()).isEqualTo(200);
      assertThat(in.readUTF()).isEqualTo(text);
      assertThat(in.readInt()).isEqualTo(-2);
      assertThat(in.readLong()).isEqualTo(Long.MIN_VALUE + 3);
      assertThat(in.remaining()).isZero();
    }
  }

  @Test
  void a_text_that_exceeds_its_length_field_is_refused() {
    assertThatThrownBy(() -> new WireOutput().writeUTF("x".repeat(65_536)))
        .isInstanceOf(UncheckedIOException.class);
  }

  @ParameterizedTest
  @ValueSource(ints = {-1, 2, Integer.MAX_VALUE})
  void a_length_beyond_the_slice_is_refused(int length) {
    byte[] bytes = WireOutput.encode(out -> {
      out.writeInt(length);
      out.writeLong(0);
    });
    List<WireInput.Reader<?>> readers =
        List.of(WireInput::readBytes, WireInput::readText, in -> in.readList(in::readBoolean));
    for (WireInput.Reader<?> reader : readers) {
      assertThatThrownBy(() -> reader.read(new WireInput(bytes, 0, Integer.BYTES + 1)))
          .isInstanceOf(EOFException.class);
    }
  }
}
