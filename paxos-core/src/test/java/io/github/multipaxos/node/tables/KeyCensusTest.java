package io.github.multipaxos.node.tables;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.multipaxos.spi.LocalFacts;
import io.github.multipaxos.wrapper.TableKeys;
import java.util.Arrays;
import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class KeyCensusTest {

  private static final KeyCensus BEFORE = new KeyCensus(7, 1, List.of(new TableKeys("jobs", 2, 5)));

  @Test
  void spreadsManyTablesOverFactsThatEachStandAlone() {
    List<TableKeys> tables =
        IntStream.range(0, 100).mapToObj(it -> new TableKeys("table" + it, it, -it)).toList();

    List<byte[]> pages = new KeyCensus(7, 1, tables).encode();

    assertThat(pages).allMatch(it -> it.length <= LocalFacts.MAX_BYTES);
    assertThat(pages.stream().map(it -> KeyCensus.decode(it).orElseThrow()))
        .allMatch(it -> it.slot() == 7 && it.commands() == 1)
        .flatMap(KeyCensus::tables)
        .isEqualTo(tables);
    assertThat(KeyCensus.decode(Arrays.copyOf(pages.get(0), 20))).isEmpty();
  }

  @Test
  void findsOtherKeysInAsManyRows() {
    var replay = new KeyCensus(7, 1, List.of(new TableKeys("jobs", 2, 6)));

    assertThat(BEFORE.differenceIn(replay, Set.of()))
        .contains("the table jobs had 2 rows, and now has other keys");
  }

  @Test
  void isNotComparedWithAReplayThatHasSkippedACommand() {
    assertThat(BEFORE.differenceIn(new KeyCensus(7, 2, List.of()), Set.of())).isEmpty();
  }
}
