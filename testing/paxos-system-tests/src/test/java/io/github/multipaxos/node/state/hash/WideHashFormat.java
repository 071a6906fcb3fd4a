package io.github.multipaxos.node.state.hash;

import com.google.protobuf.Struct;
import com.google.protobuf.Value;
import io.github.multipaxos.model.Bytes;
import io.github.multipaxos.system.formats.Format;
import java.math.BigDecimal;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneId;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.Set;
import java.util.UUID;
import java.util.stream.IntStream;

/** The hash of results from level 15 on. */
public final class WideHashFormat {

  private WideHashFormat() {}

  /** Returns the format, with its example. */
  public static Format format() {
    Instant now = Instant.ofEpochSecond(1_700_000_000, 5);
    List<Object> results =
        List.of(
            new UUID(1, 2),
            new BigDecimal("12.50"),
            new BigDecimal("123456789012345678901234567890"),
            now,
            now.atZone(ZoneId.of("UTC")),
            Duration.ofMillis(1500),
            LocalDate.of(2000, 1, 2),
            Bytes.utf8("tea"),
            OptionalLong.of(3),
            Map.entry("a", 1),
            new ArrayDeque<>(List.of(1, 2)),
            IntStream.range(0, 40).mapToObj(it -> IntStream.range(0, 40).toArray()).toList(),
            Struct.newBuilder()
                .putFields("id", Value.newBuilder().setNumberValue(4).build())
                .build());
    Set<Object> declared =
        Set.of(
            Struct.getDescriptor(),
            Struct.getDescriptor().getNestedTypes().get(0),
            Value.getDescriptor());
    return new Format("wide-results", ResultHash.WIDE_VERSION)
        .computed(
            "values",
            () -> {
              ByteBuffer hashes = ByteBuffer.allocate(Long.BYTES * results.size());
              results.forEach(it -> hashes.putLong(ResultHash.wide(declared, false).hash(it)));
              return hashes.array();
            });
  }
}
