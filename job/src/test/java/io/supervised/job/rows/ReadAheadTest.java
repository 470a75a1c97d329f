package io.supervised.job.rows;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class ReadAheadTest {

  @Test
  void the_owner_reads_what_has_not_arrived_and_the_background_reads_the_rest() {
    SimulatedOwner store = new SimulatedOwner(new Random(1), 16 << 10);
    List<String> names = IntStream.range(0, 8).mapToObj(Integer::toString).toList();
    names.subList(0, 7).forEach(name -> store.pages.put(name, new byte[] {Byte.parseByte(name)}));
    List<Runnable> background = new ArrayList<>();
    ReadAhead pages =
        new ReadAhead(new Host(store, new PageCache(0), background::add, () -> {}, 0), names);

    assertThat(pages.read("0")).containsExactly(0);
    background.forEach(Runnable::run);
    store.pages.clear();

    assertThat(pages.read("1")).containsExactly(1);
    assertThat(pages.read("6")).containsExactly(6);
    assertThat(pages.read("7")).isNull();
  }
}
