package io.github.multipaxos.node.state.hash;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.multipaxos.Codec;
import io.github.multipaxos.Moment;
import io.github.multipaxos.Snapshot;
import io.github.multipaxos.StateMachine;
import io.github.multipaxos.model.StateHash;
import io.github.multipaxos.model.Versions;
import io.github.multipaxos.node.apply.ReplayCheck;
import io.github.multipaxos.node.state.names.RowShape;
import io.github.multipaxos.node.state.names.TableForms;
import io.github.multipaxos.node.tables.ComponentCensus;
import io.github.multipaxos.node.tables.KeyCensus;
import io.github.multipaxos.node.tables.ValueCensus;
import io.github.multipaxos.protocol.epoch.HashPart;
import io.github.multipaxos.system.formats.Format;
import io.github.multipaxos.wrapper.ComponentSums;
import io.github.multipaxos.wrapper.ResultTypes;
import io.github.multipaxos.wrapper.Sampler;
import io.github.multipaxos.wrapper.TableKeys;
import io.github.multipaxos.wrapper.TableValues;
import java.io.InputStream;
import java.lang.reflect.Type;
import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.Set;

/** The hash with parts, which replicas compare from level 7 on. */
public final class HashFormats {

  private enum Size {
    SMALL
  }

  private record Line(
      String item, int count, boolean isPaid, Optional<Size> size, List<Line> parts) {}

  private static final class Lines extends Idle<Line> {}

  private static final class Queues extends Idle<Queue<Line>> {}

  private abstract static class Idle<R> implements StateMachine<String, R> {
    @Override
    public R apply(String command, Moment at) {
      throw new UnsupportedOperationException();
    }

    @Override
    public int digestVersion() {
      return 3;
    }

    @Override
    public Snapshot snapshot() {
      return Snapshot.NONE;
    }

    @Override
    public void restore(InputStream in) {}
  }

  private HashFormats() {}

  /** Returns the formats, with their examples. */
  public static List<Format> all() {
    Line empty = new Line("", 0, false, Optional.empty(), List.of());
    Line full = new Line("tea", 2, true, Optional.of(Size.SMALL), List.of(empty));
    StateHash agreed = new StateHash(70, 1L << 62, -44);
    KeyCensus census =
        new KeyCensus(70, -44, List.of(new TableKeys("büro", 2, -55), new TableKeys("b", 0, 0)));
    ValueCensus values =
        new ValueCensus(
            70,
            -44,
            -3,
            List.of(new ValueCensus.Sum("büro", -2, -55), new ValueCensus.Sum("b", 0, 0)));
    ComponentCensus components =
        new ComponentCensus(64, -44, -3, 70, List.of(new ComponentCensus.Sum(-2, -55, "")));
    return List.of(
        new Format("state-parts", ResultHash.SPARSE_VERSION)
            .computed(
                "empty-record", () -> Codec.longs().encode(ResultHash.of(true, false).hash(empty)))
            .computed("state", () -> hashAfter(new Lines(), full, 7, Sampler.PRESENT)),
        new Format("state-order", 9)
            .computed("state", () -> hashAfter(new Lines(), full, 9, Sampler.PRESENT))
            .computed("sample", () -> hashAfter(new Lines(), full, 9, 64)),
        new Format("queue-results", Format.number(StateHashes.class, "QUEUES_VERSION"))
            .computed(
                "state",
                () -> hashAfter(new Queues(), new ArrayDeque<>(List.of(full)), 7, Sampler.PRESENT)),
        new Format("state-keys", 12)
            .computed("results", () -> hashAfter(new Lines(), full, 12, Sampler.PRESENT))
            .computed("layout", HashFormats::hashWithKeys),
        new Format("key-census", Format.number(KeyCensus.class, "FORMAT"))
            .example(
                "page",
                () -> census.encode().get(0),
                it -> assertThat(KeyCensus.decode(it)).contains(census)),
        new Format("value-census", Format.number(ValueCensus.class, "FORMAT"))
            .example(
                "page",
                () -> values.encode().get(0),
                it -> assertThat(ValueCensus.decode(it)).contains(values))
            .computed("forms", HashFormats::forms),
        new Format("component-census", Format.number(ComponentCensus.class, "FORMAT"))
            .example(
                "page",
                () -> components.encode().get(0),
                it -> assertThat(ComponentCensus.decode(it)).contains(components))
            .computed("sums", HashFormats::componentSums),
        new Format("request-results", ResultHash.BY_REQUEST_VERSION)
            .computed("state", () -> hashByRequest(full)),
        new Format("agreed-hash", Format.number(ReplayCheck.class, "FORMAT"))
            .example(
                "hash",
                () -> ReplayCheck.encode(agreed),
                it -> assertThat(ReplayCheck.decode(it)).contains(agreed)));
  }

  /** A stored form must keep its meaning, because a census is compared with later releases. */
  private static byte[] forms() {
    Set<String> state =
        Set.of(
            "digest 77",
            "0 tables",
            "0 meaning-hashed",
            "0 root Root",
            "0 variant Root State State",
            "0 record State",
            "0 optional State - gone",
            "0 optional State {java:String=Row} rows",
            "0 map {java:String=Row} java:String Row",
            "0 record Row",
            "0 optional Row - old",
            "0 optional Row java:Long count",
            "0 meaning Row default:01 count",
            "0 meaning-absent Row empty tags",
            "0 alias-of-optional Row number count");
    return Codec.longs().encode((long) TableForms.of(state).orElseThrow().of("rows").orElseThrow());
  }

  /** So must the id and the sum of a component, and the digest that they give. */
  private static byte[] componentSums() {
    Set<String> state =
        Set.of(
            "digest 77",
            "0 tables",
            "0 meaning-hashed",
            "0 root Root",
            "0 variant Root State State",
            "0 record State",
            "0 optional State Row cell",
            "0 meaning-form State Cell cell",
            "0 record Row",
            "0 optional Row - old",
            "0 optional Row java:Long n",
            "0 meaning Row default:01 n",
            "0 optional Row {java:String=[Kind]} m",
            "0 meaning-absent Row empty m",
            "0 map {java:String=[Kind]} java:String [Kind]",
            "0 list [Kind] Kind",
            "0 sealed Kind",
            "0 variant Kind A A",
            "0 record A",
            "0 required A java:String t");
    RowShape shape = TableForms.of(state).orElseThrow().shapeOf("cell").orElseThrow();
    // {"m": {"k": [["A", {"t": "123456789"}]]}}
    byte[] row = HexFormat.of().parseHex("a1616da1616b81826141a1617469313233343536373839");
    ComponentSums sums = shape.noSums().orElseThrow().after(5, null, row);
    ByteBuffer bytes = ByteBuffer.allocate(Long.BYTES * (shape.parts().size() + 1));
    Map<Integer, Integer> ids = new HashMap<>();
    for (RowShape.Part part : shape.parts()) {
      bytes.putInt(part.id()).putInt(sums.get(ids.size()));
      ids.put(ids.size(), part.id());
    }
    DigestScope scope = new DigestScope(0, Set.of("cell"), Map.of("cell", ids));
    return bytes.putLong(scope.adapt(9, List.of(new TableValues("cell", 7, sums)))).array();
  }

  private static byte[] hashByRequest(Line result) {
    ResultTypes types =
        new ResultTypes() {
          @Override
          public Map<Class<?>, Type> byRequest() {
            return Map.of(String.class, Line.class);
          }

          @Override
          public Set<String> namesOf(Type type) {
            return Set.of();
          }

          @Override
          public Class<?> requestIn(Object logged) {
            return logged.getClass();
          }
        };
    var requests = new RequestShapes(new Lines(), types, new RequestShapes.Hashing(5, false));
    var results = new AppliedResults(ResultHash.BY_REQUEST_VERSION, 3, false, requests);
    results.add("typed", result);
    results.add(1L, result);
    return ByteBuffer.allocate(2 * Long.BYTES)
        .putLong(results.basis())
        .putLong(results.mark().hash())
        .array();
  }

  private static byte[] hashWithKeys() {
    StateHash room = HashPart.withRoomForKeys(new StateHash(70, Long.MAX_VALUE, -1));
    StateHash hash = HashPart.KEYS.addTo(room, 0, 0x1234_5678_9ABC_DEF0L);
    return ByteBuffer.allocate(2 * Long.BYTES).putLong(hash.basis()).putLong(hash.hash()).array();
  }

  private static byte[] hashAfter(
      StateMachine<?, ?> machine, Object result, int level, long sampleSlot) {
    StateHashes hashes = new StateHashes(machine, Set.of("Order"));
    hashes.use(new Versions(level, 1));
    hashes.results().add(result);
    StateHash hash = hashes.of(70, -44, 55, new Sampler.Digest(sampleSlot, 66, 77));
    return ByteBuffer.allocate(2 * Long.BYTES).putLong(hash.basis()).putLong(hash.hash()).array();
  }
}
