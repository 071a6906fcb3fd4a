package io.github.multipaxos.rocksdb;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.github.multipaxos.Moment;
import io.github.multipaxos.PaxosNode;
import io.github.multipaxos.Snapshot;
import io.github.multipaxos.StateMachine;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.util.Optional;
import java.util.zip.CRC32C;
import org.jspecify.annotations.Nullable;

/**
 * Counters and values. The whole state is in the store, even the digest, so a restarted node keeps
 * the store and applies only the commands that it lacks.
 */
public final class RocksMachine implements StateMachine<Command, Long> {
  private static final String COUNTER = "counter/";
  private static final String VALUE = "value/";

  /** Sorts last: every slot writes it, and a table that spans old keys is compacted with them. */
  private static final String DIGEST = "~digest";

  private final RocksStore store;

  /** Creates a state machine. Pass the same store to {@code diskState} of the node's builder. */
  public RocksMachine(RocksStore store) {
    this.store = store;
  }

  @Override
  public Long apply(Command command, Moment at) {
    return switch (command) {
      case Command.Add add -> {
        long sum = count(add.counter()) + add.amount();
        set(COUNTER + add.counter(), bytesOf(sum));
        yield sum;
      }
      case Command.Put put -> set(VALUE + put.key(), put.value());
      case Command.Delete delete -> set(VALUE + delete.key(), null);
      default -> generate((Command.Generate) command);
    };
  }

  /** Returns a counter, which starts at 0. Call it in a query. */
  public long count(String counter) {
    return number(COUNTER + counter);
  }

  /** Returns a value. Call it in a query. */
  public Optional<byte[]> value(String key) {
    return store.get(VALUE + key);
  }

  /** Returns the total size of the values in a range of keys. Never call it in a query. */
  public long bytesBetween(PaxosNode<?, ?> node, String from, String to) {
    return store.scan(
        node,
        RocksStore.DEFAULT_FAMILY,
        VALUE + from,
        VALUE + to,
        entries -> entries.mapToLong(entry -> entry.getValue().length).sum());
  }

  /** Returns the sum of the hashes of all entries, without reading them. */
  @Override
  public long digest() {
    return number(DIGEST);
  }

  /** Says that the store has the whole state, so the node may keep it at a start. */
  @Override
  public Snapshot snapshot() {
    return Snapshot.NONE;
  }

  /** Reads nothing: the node has restored the store already. */
  @Override
  public void restore(InputStream in) {}

  /** Sets or removes an entry, and returns how many entries it has replaced. */
  private long set(String key, byte @Nullable [] value) {
    Optional<byte[]> old = store.get(key);
    long digest = digest() - old.map(it -> hash(key, it)).orElse(0L);
    if (value == null) {
      store.delete(key);
    } else {
      store.put(key, value);
      digest += hash(key, value);
    }
    store.put(DIGEST, bytesOf(digest));
    return old.isPresent() ? 1 : 0;
  }

  private long generate(Command.Generate generate) {
    long replaced = 0;
    ByteBuffer value = ByteBuffer.allocate(Command.Generate.VALUE_BYTES);
    for (int i = 0; i < generate.count(); i++) {
      long number = generate.first() + i;
      value.clear();
      while (value.hasRemaining()) {
        value.putLong(mix(number * value.capacity() + value.position()));
      }
      replaced += set(VALUE + Command.Generate.key(number), value.array());
    }
    return replaced;
  }

  private long number(String key) {
    return store.get(key).map(it -> ByteBuffer.wrap(it).getLong()).orElse(0L);
  }

  private static byte[] bytesOf(long number) {
    return ByteBuffer.allocate(Long.BYTES).putLong(number).array();
  }

  private static long hash(String key, byte[] value) {
    return mix(checksum(key.getBytes(UTF_8)) << 32 | checksum(value));
  }

  private static long checksum(byte[] bytes) {
    CRC32C crc = new CRC32C();
    crc.update(bytes);
    return crc.getValue();
  }

  /** The output function of SplitMix64. Without it, swapped values would have the same sum. */
  private static long mix(long x) {
    x = (x ^ (x >>> 30)) * 0xBF58476D1CE4E5B9L;
    x = (x ^ (x >>> 27)) * 0x94D049BB133111EBL;
    return x ^ (x >>> 31);
  }
}
