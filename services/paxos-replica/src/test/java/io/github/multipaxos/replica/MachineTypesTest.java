package io.github.multipaxos.replica;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.github.multipaxos.Codec;
import io.github.multipaxos.Moment;
import io.github.multipaxos.client.RefusedException;
import io.github.multipaxos.replica.types.ReplyCodec;
import java.math.BigDecimal;
import java.nio.ByteBuffer;
import java.util.HexFormat;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

class MachineTypesTest {

  record Items<T>(List<T> items) {}

  static class Log<T> extends RecordMachine<Items<T>, T, List<T>> {
    Log() {
      super(new Items<>(List.of()));
    }

    @Override
    public List<T> apply(T command, Moment at) {
      state().items().add(command);
      return state().items();
    }
  }

  static class Prices extends Log<BigDecimal> {}

  @Test
  void areFoundThroughGenericAndPlainClassesInBetween() {
    Prices prices = new Prices() {};
    Codec<List<BigDecimal>> results = prices.service().replies();

    List<BigDecimal> result = prices.apply(new BigDecimal("1.50"), new Moment(1, 0));

    assertThat(results.decode(ByteBuffer.wrap(results.encode(result))))
        .containsExactly(new BigDecimal("1.50"));
  }

  @Test
  void anOpenTypeIsRefusedWithTheWayOut() {
    assertThatThrownBy(() -> new Log<String>().service())
        .isInstanceOf(IllegalArgumentException.class)
        .hasMessageContainingAll("Log leaves a type open", "Items<T>", "anonymous class");
  }

  static final class Names extends RecordMachine<Map<String, Long>, String, Long> {
    Names(Map<String, Long> initial) {
      super(initial);
    }

    @Override
    public Long apply(String name, Moment at) {
      return state().merge(name, 1L, Long::sum);
    }
  }

  @Test
  void anInitialMapThatWouldLoseItsBehaviourIsRefused() {
    Map<String, Long> bounded =
        new LinkedHashMap<>() {
          private static final long serialVersionUID = 1L;

          @Override
          protected boolean removeEldestEntry(Map.Entry<String, Long> eldest) {
            return size() > 3;
          }
        };

    assertThatThrownBy(new Names(new TreeMap<>())::snapshot).hasMessageContaining("SortedMap");
    assertThatThrownBy(new Names(bounded)::snapshot).hasMessageContaining("remove them in apply()");
    assertThatThrownBy(new Names(new LinkedHashMap<>(16, 0.75f, true))::snapshot)
        .hasMessageContainingAll("ordered by access", "plain LinkedHashMap");
    assertThat(new Names(new LinkedHashMap<>(Map.of("a", 1L))).state().toString()).contains("a=1");
  }

  @Test
  void anUnsupportedTypeIsNamedWithItsRoleAndTheWayOut() {
    assertThatThrownBy(new Log<StringBuilder>() {}::service)
        .hasMessageContainingAll("the state of", "StringBuilder", "converters()");
  }

  @Test
  void eventsOfAnotherTypeAreRefused() {
    assertThatThrownBy(() -> new Prices().service(Long.class)).hasMessageContaining("eventType()");
  }

  /** Sessions keep these bytes in snapshots, and clients read them. */
  @Test
  void aRefusalKeepsItsBytes() {
    Codec<Object> replies = ReplyCodec.around(Codec.of(any -> new byte[0], any -> ""));
    byte[] stored = HexFormat.of().parseHex("ff474f4e4520c3a92078");

    assertThat(replies.encode(new RefusedException("é x").withCode("GONE"))).isEqualTo(stored);
    assertThat((RefusedException) replies.decode(ByteBuffer.wrap(stored)))
        .hasMessage("é x")
        .returns("GONE", RefusedException::code);
    assertThat(replies.decode(ByteBuffer.wrap(replies.encode(RefusedException.denied("no")))))
        .isInstanceOfSatisfying(RefusedException.class, it -> assertThat(it.isDenied()).isTrue());
  }

  static final class Threads extends Log<Thread> {}

  @SuppressWarnings("rawtypes") // the mistake under test
  static final class RawLists extends Log<List> {}

  record Converter(Object value) {}

  static final class Converters extends Log<Converter> {}

  @Test
  void theAdviceFollowsTheRemedyAndNotTheWordsOfTheCodec() {
    assertThatThrownBy(() -> new Threads().service()).hasMessageEndingWith("from converters()");
    assertThatThrownBy(() -> new RawLists().service()).hasMessageEndingWith("its extends clause");
    assertThatThrownBy(() -> new Converters().service())
        .hasMessageContaining("Converter.value")
        .hasMessageNotContaining("A RecordMachine");
  }
}
