package io.github.multipaxos.codec.cbor;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.sun.management.ThreadMXBean;
import io.github.multipaxos.Codec;
import io.github.multipaxos.codec.CborCodec;
import io.github.multipaxos.codec.RemovedComponents;
import io.github.multipaxos.codec.cbor.Samples.Command;
import java.lang.management.ManagementFactory;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Checks that bytes which no codec has written cause no other exception than the documented one,
 * and that they cannot make the codec allocate much more memory than they take themselves.
 */
class DamagedBytesTest {

  private static final int ONE_IN = Integer.getInteger("tests.oneIn", 1);

  /** Enough for an exception with its stack trace, and for classes that are loaded with it. */
  private static final long BASE_BYTES = 1 << 20;

  /** A byte of input can be an element with a few objects and references. */
  private static final long FACTOR = 100;

  private static final ThreadMXBean THREADS = (ThreadMXBean) ManagementFactory.getThreadMXBean();

  private final Codec<Command> commands = CborCodec.of(Command.class);

  @RemovedComponents("a")
  record Tree(List<Tree> children) {}

  /** Decodes the bytes, or fails in the documented way. Returns whether they were accepted. */
  private static boolean tryToDecode(Codec<?> codec, byte[] bytes) {
    return tryToDecode(codec, bytes, true);
  }

  private static boolean tryToDecode(Codec<?> codec, byte[] bytes, boolean isFirstTry) {
    ByteBuffer buffer = ByteBuffer.wrap(bytes).asReadOnlyBuffer();
    long before = THREADS.getCurrentThreadAllocatedBytes();
    boolean accepted = true;
    try {
      codec.decode(buffer);
    } catch (IllegalArgumentException e) {
      assertThat(e.getClass()).isEqualTo(IllegalArgumentException.class);
      assertThat(e).hasMessageStartingWith("cannot decode ");
      accepted = false;
    }
    long allocated = THREADS.getCurrentThreadAllocatedBytes() - before;
    if (isFirstTry && allocated >= BASE_BYTES + FACTOR * bytes.length) {
      return tryToDecode(codec, bytes, false); // a fresh JVM first loads and links classes
    }
    assertThat(allocated)
        .as(() -> HexFormat.of().formatHex(bytes, 0, Math.min(bytes.length, 100)))
        .isLessThan(BASE_BYTES + FACTOR * bytes.length);
    return accepted;
  }

  private List<byte[]> encodedCommands() {
    return Samples.COMMANDS.stream().map(commands::encode).toList();
  }

  @Test
  void refusesEveryTruncation() {
    for (byte[] encoded : encodedCommands()) {
      for (int size = 0; size < encoded.length; size++) {
        assertThat(tryToDecode(commands, Arrays.copyOf(encoded, size))).isFalse();
      }
      assertThat(tryToDecode(commands, Arrays.copyOf(encoded, encoded.length + 1))).isFalse();
    }
  }

  @Test
  void survivesEveryChangeOfOneByte() {
    int accepted = 0;
    for (byte[] encoded : encodedCommands()) {
      for (int i = 0; i < encoded.length; i++) {
        byte[] damaged = encoded.clone();
        for (int change = 1; change < 256; change += ONE_IN) {
          damaged[i] = (byte) (encoded[i] ^ change);
          accepted += tryToDecode(commands, damaged) ? 1 : 0;
        }
      }
    }

    assertThat(accepted).isPositive(); // another number is a valid command too
  }

  @Test
  void survivesPiecesOfCommandsInRandomOrder() {
    Random random = new Random(1);
    List<byte[]> encoded = encodedCommands();
    for (int run = 0; run < 50_000 / ONE_IN; run++) {
      byte[] mixed = encoded.get(random.nextInt(encoded.size())).clone();
      byte[] other = encoded.get(random.nextInt(encoded.size()));
      int size = random.nextInt(Math.min(mixed.length, other.length));
      System.arraycopy(
          other,
          random.nextInt(other.length - size),
          mixed,
          random.nextInt(mixed.length - size),
          size);
      tryToDecode(commands, mixed);
    }
  }

  /** Each array claims to have as many elements as bytes follow, which is plausible by itself. */
  @Test
  void doesNotBelieveTheSizesOfNestedArrays() {
    ByteBuffer bytes = ByteBuffer.allocate(1 << 20);
    bytes.put(HexFormat.of().parseHex("826454726565")); // ["Tree", …
    for (int level = 0; level < 40; level++) {
      bytes.put(HexFormat.of().parseHex("a1686368696c6472656e9a")); // {"children": [… of size
      bytes.putInt(bytes.remaining() - Integer.BYTES);
    }

    assertThat(tryToDecode(CborCodec.of(Tree.class), bytes.array())).isFalse();
  }

  @Test
  void takesMemoryInProportionToTheBytes() {
    ByteBuffer bytes = ByteBuffer.allocate(1 << 20);
    bytes.put(HexFormat.of().parseHex("826454726565a1686368696c6472656e9a"));
    int children = bytes.remaining() - Integer.BYTES;
    bytes.putInt(children);
    Arrays.fill(bytes.array(), bytes.position(), bytes.capacity(), (byte) 0xA0); // {}

    assertThat(tryToDecode(CborCodec.of(Tree.class), bytes.array())).isTrue();
  }

  @Test
  void refusesDeepNesting() {
    List<String> levels = new ArrayList<>(List.of("826454726565"));
    for (int level = 0; level < 10_000; level++) {
      levels.add("a1686368696c6472656e81");
    }
    byte[] bytes = HexFormat.of().parseHex(String.join("", levels));

    assertThatThrownBy(() -> CborCodec.of(Tree.class).decode(ByteBuffer.wrap(bytes)))
        .isInstanceOf(IllegalArgumentException.class)
        .hasMessageContaining("nested more than 100 levels deep");
  }

  /** Removed components are skipped, whatever is in them. */
  @ParameterizedTest
  @ValueSource(
      strings = {
        "01",
        "3903e7",
        "1b000000e8d4a51000",
        "4101",
        "6161",
        "820102",
        "a1616101",
        "fb3ff199999999999a",
        "f5"
      })
  void skipsAnyValue(String value) {
    byte[] bytes = HexFormat.of().parseHex("826454726565a16161" + value);

    assertThat(CborCodec.of(Tree.class).decode(ByteBuffer.wrap(bytes)))
        .isEqualTo(new Tree(List.of()));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "9f", // an array of unknown length
        "5f", // a byte string of unknown length
        "c0", // a tag
        "f7", // undefined
        "ff", // a break
        "9b7fffffffffffffff", // an array with 2^63 - 1 elements
        "bbffffffffffffffff", // a map with 2^64 - 1 entries
        "5b7fffffffffffffff", // a byte string of 2^63 - 1 bytes
        "1bffffffffffffffff", // an integer above the range of long
      })
  void refusesToSkipWhatIsNotInTheFormat(String value) {
    byte[] bytes = HexFormat.of().parseHex("826454726565a16161" + value);

    assertThat(tryToDecode(CborCodec.of(Tree.class), bytes)).isFalse();
  }

  @Test
  void refusesAFieldThatIsThereTwice() {
    byte[] bytes = HexFormat.of().parseHex("826454726565a2" + "686368696c6472656e80".repeat(2));

    assertThatThrownBy(() -> CborCodec.of(Tree.class).decode(ByteBuffer.wrap(bytes)))
        .isInstanceOf(IllegalArgumentException.class)
        .hasMessageContaining("Tree.children is there twice");
  }
}
