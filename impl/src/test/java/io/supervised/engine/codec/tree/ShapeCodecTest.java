package io.supervised.engine.codec.tree;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;

class ShapeCodecTest {

  @Test
  void shapes_with_the_same_hash_are_not_confused() throws Exception {
    Shape one = Shape.of(NodeKind.OBJECT, "Order", "Aa");
    Shape other = Shape.of(NodeKind.OBJECT, "Order", "BB");
    assertThat(one).hasSameHashCodeAs(other);

    for (Shape shape : List.of(one, one, other, one)) {
      assertThat(ShapeCodec.read(shape.encoded().clone()).fields()).isEqualTo(shape.fields());
    }
  }
}
