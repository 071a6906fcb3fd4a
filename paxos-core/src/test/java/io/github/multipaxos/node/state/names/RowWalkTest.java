package io.github.multipaxos.node.state.names;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.github.multipaxos.node.state.names.RowWalk.Kind;
import io.github.multipaxos.node.state.names.RowWalk.Node;
import io.github.multipaxos.wrapper.ComponentSums;
import java.util.HexFormat;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** Rule RL4: the sums depend on the rows, and not on the writes that have led to them. */
class RowWalkTest {

  private static final int PARTS = 3;

  /**
   * Records in CBOR, with a number "a" and a text "b". Some values differ only before their end.
   */
  private static final List<String> ROWS =
      List.of(
          "a2 6161 01 6162 627879",
          "a2 6161 190101 6162 627879",
          "a2 6161 190201 6162 627a79",
          "a2 6161 1b0000000100000001 6162 6a78787878787878787879",
          "a2 6161 1b0000000200000001 6162 6a7a787878787878787879",
          "a2 6161 20 6162 60",
          "a1 6161 01",
          "a1 6162 627879",
          "a0");

  private final ComponentSums none =
      RowWalk.none(
          node(Kind.RECORD, 0, "", node(Kind.WHOLE, 1, "a"), node(Kind.WHOLE, 2, "b")), PARTS);

  private static Node node(Kind kind, int position, String name, Node... children) {
    return new Node(kind, position, name.getBytes(UTF_8), null, children);
  }

  private static byte[] bytesOf(String row) {
    return HexFormat.of().parseHex(row.replace(" ", ""));
  }

  private static int[] valuesOf(ComponentSums sums) {
    return IntStream.range(0, PARTS).map(sums::get).toArray();
  }

  @Test
  void aReplacedRowHasTheSumsOfANewOne() {
    for (String old : ROWS) {
      for (String row : ROWS) {
        ComponentSums replaced =
            none.after(7, null, bytesOf(old)).after(7, bytesOf(old), bytesOf(row));

        assertThat(valuesOf(replaced))
            .as("from %s to %s", old, row)
            .isEqualTo(valuesOf(none.after(7, null, bytesOf(row))));
      }
    }
  }
}
