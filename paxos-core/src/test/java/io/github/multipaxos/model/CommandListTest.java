package io.github.multipaxos.model;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.assertj.core.api.Assertions.assertThatIndexOutOfBoundsException;

import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;

/** Compares a list of commands with a plain {@code List<Command>}. */
class CommandListTest {

  private static final int ROUNDS = 300;
  private static final long[] SEQUENCES = {
    Long.MIN_VALUE, -2, 0, 1, 2, Integer.MAX_VALUE, Long.MAX_VALUE - 2, Long.MAX_VALUE
  };
  private static final int[] COUNTS = {
    Integer.MIN_VALUE, -1, 0, 1, 2, 1 << 27, 1 << 30, Integer.MAX_VALUE
  };

  private final Random random = new Random(30);

  private static CommandId id(int origin, long boot, long sequence) {
    return new CommandId(NodeId.of(origin), boot, sequence);
  }

  /** Draws up to 12 commands. Most have the next sequence number, even where that overflows. */
  private List<Command> draw() {
    List<Command> commands = new ArrayList<>();
    CommandId id = id(1, 1, 0);
    for (int left = random.nextInt(13); left > 0; left--) {
      id =
          id(
              random.nextInt(8) == 0 ? random.nextInt(3) : id.origin().value(),
              random.nextInt(8) == 0 ? random.nextInt(3) - 1 : id.boot(),
              random.nextInt(5) == 0
                  ? SEQUENCES[random.nextInt(SEQUENCES.length)]
                  : id.sequence() + 1);
      commands.add(new Command(id, Bytes.wrap(drawPayload())));
    }
    return commands;
  }

  private byte[] drawPayload() {
    byte[] payload = new byte[random.nextInt(3) == 0 ? 0 : random.nextInt(20)];
    random.nextBytes(payload);
    return payload;
  }

  /** Splits commands into the fewest runs. */
  private static List<List<Command>> runsOf(List<Command> commands) {
    List<List<Command>> runs = new ArrayList<>();
    for (int i = 0; i < commands.size(); i++) {
      if (i == 0 || !follows(commands.get(i).id(), commands.get(i - 1).id())) {
        runs.add(new ArrayList<>());
      }
      runs.get(runs.size() - 1).add(commands.get(i));
    }
    return runs;
  }

  private static boolean follows(CommandId next, CommandId last) {
    return last.sequence() != Long.MAX_VALUE
        && next.equals(new CommandId(last.origin(), last.boot(), last.sequence() + 1));
  }

  private static long bytesOf(List<Command> commands) {
    return commands.stream().mapToLong(Command::bytes).sum();
  }

  private static void assertHas(CommandList list, List<Command> model) {
    assertThat(new ArrayList<>(list)).isEqualTo(model);
    assertThat(list.equals(model) && model.equals(list)).isTrue();
    assertThat(list.hashCode()).isEqualTo(model.hashCode());
    assertThat(list.bytes()).isEqualTo(bytesOf(model));
    assertThat(list.payloadBytes())
        .isEqualTo(model.stream().mapToInt(it -> it.payload().size()).sum());
    assertThat(list.encoded()).isEqualTo(CommandList.copyOf(model).encoded());
    List<List<Command>> runs = runsOf(model);
    assertThat(list.runs()).hasSameSizeAs(runs);
    for (int i = 0; i < runs.size(); i++) {
      assertRunHas(list.runs().get(i), runs.get(i));
    }
  }

  private static void assertRunHas(CommandRun run, List<Command> model) {
    assertThat(run.size()).isEqualTo(model.size());
    assertThat(run.bytes()).isEqualTo(bytesOf(model));
    assertThat(new CommandId(run.origin(), run.boot(), run.firstSequence()))
        .isEqualTo(model.get(0).id());
    assertThat(run.lastSequence()).isEqualTo(model.get(model.size() - 1).id().sequence());
    for (int i = 0; i < model.size(); i++) {
      assertThat(run.command(i)).isEqualTo(model.get(i));
      assertThat(run.payload(i)).isEqualTo(model.get(i).payload().buffer());
      assertThat(run.payload(i).isReadOnly()).isTrue();
    }
  }

  @Test
  void copiesAnyCommands() {
    for (int round = 0; round < ROUNDS; round++) {
      List<Command> model = draw();

      CommandList list = CommandList.copyOf(model);

      assertHas(list, model);
      assertThat(CommandList.copyOf(list)).isSameAs(list);
    }
  }

  @Test
  void decodesItsBytesFromTheMiddleOfAnArray() {
    for (int round = 0; round < ROUNDS; round++) {
      List<Command> model = draw();
      Bytes encoded = CommandList.copyOf(model).encoded();
      ByteBuffer around = ByteBuffer.allocate(encoded.size() + 5).position(3);
      encoded.copyTo(around);

      CommandList list = CommandList.decode(Bytes.wrap(around.array(), 3, encoded.size()));

      assertHas(list, model);
    }
  }

  @Test
  void numbersCopiesOfPayloads() {
    for (int size = 1; size <= 5; size++) {
      for (long first : new long[] {Long.MIN_VALUE, -2, 1, Long.MAX_VALUE - (size - 1)}) {
        List<byte[]> payloads = new ArrayList<>();
        List<Command> model = new ArrayList<>();
        for (int i = 0; i < size; i++) {
          payloads.add(drawPayload());
          model.add(new Command(id(2, 3, first + i), Bytes.wrap(payloads.get(i).clone())));
        }

        CommandList list = CommandList.numbered(id(2, 3, first), payloads);
        payloads.forEach(random::nextBytes);

        assertHas(list, model);
      }
    }
  }

  @Test
  void refusesToNumberNothingOrBeyondTheHighestSequenceNumber() {
    List<byte[]> two = List.of(new byte[0], new byte[0]);

    assertThatIllegalArgumentException()
        .isThrownBy(() -> CommandList.numbered(id(1, 1, 1), List.of()));
    assertThatIllegalArgumentException()
        .isThrownBy(() -> CommandList.numbered(id(1, 1, Long.MAX_VALUE), two));
  }

  /** The pieces come from several lists, and adjacent ones must merge into one run. */
  @Test
  void joinsPiecesOfRuns() {
    for (int round = 0; round < ROUNDS; round++) {
      List<CommandRun> pieces = new ArrayList<>();
      List<Command> model = new ArrayList<>();
      for (int lists = random.nextInt(3); lists > 0; lists--) {
        addPieces(draw(), pieces, model);
      }

      CommandList joined = CommandList.join(pieces);

      assertHas(joined, model);
    }
  }

  private void addPieces(List<Command> source, List<CommandRun> pieces, List<Command> model) {
    int start = 0;
    for (CommandRun run : CommandList.copyOf(source).runs()) {
      int from = 0;
      while (from < run.size()) {
        int to = from + 1 + random.nextInt(run.size() - from);
        List<Command> commands = source.subList(start + from, start + to);
        assertRunHas(run.slice(from, to), commands);
        if (random.nextInt(4) > 0) {
          pieces.add(run.slice(from, to));
          model.addAll(commands);
        }
        from = to;
      }
      start += run.size();
    }
  }

  @Test
  void joinsAWholeListWithoutACopy() {
    CommandList list = CommandList.numbered(id(1, 1, 1), List.of(new byte[1], new byte[2]));

    CommandList joined = CommandList.join(list.runs());

    assertThat(joined.encoded()).isSameAs(list.encoded());
  }

  @Test
  void countsTheCommandsWithinALimit() {
    for (int round = 0; round < ROUNDS; round++) {
      List<Command> model = draw();
      List<List<Command>> runs = runsOf(model);
      for (int i = 0; i < runs.size(); i++) {
        CommandRun run = CommandList.copyOf(model).runs().get(i);
        for (int count = 1; count <= run.size(); count++) {
          long bytes = bytesOf(runs.get(i).subList(0, count));
          assertThat(run.countWithin(bytes)).isEqualTo(count);
          assertThat(run.countWithin(bytes - 1)).isEqualTo(count - 1);
        }
        assertThat(run.countWithin(Long.MIN_VALUE)).isZero();
        assertThat(run.countWithin(Long.MAX_VALUE)).isEqualTo(run.size());
      }
    }
  }

  @Test
  void aSliceGivesNoAccessToTheCommandsAroundIt() {
    CommandList list =
        CommandList.numbered(id(1, 1, 1), List.of(new byte[1], new byte[2], new byte[3]));
    CommandRun middle = list.runs().get(0).slice(1, 2);

    for (int index : new int[] {-1, 1}) {
      assertThatIndexOutOfBoundsException().isThrownBy(() -> middle.id(index));
      assertThatIndexOutOfBoundsException().isThrownBy(() -> middle.payload(index));
      assertThatIndexOutOfBoundsException().isThrownBy(() -> middle.command(index));
    }
    assertThatIndexOutOfBoundsException().isThrownBy(() -> middle.slice(0, 2));
    assertThatIllegalArgumentException().isThrownBy(() -> middle.slice(1, 1));
    assertThatIndexOutOfBoundsException().isThrownBy(() -> list.get(3));
  }

  @Test
  void equalsOnlyAListWithTheSameCommands() {
    for (int round = 0; round < ROUNDS; round++) {
      List<Command> model = draw();
      List<Command> other = new ArrayList<>(model);
      other.replaceAll(
          it -> random.nextInt(8) == 0 ? new Command(it.id(), Bytes.wrap(drawPayload())) : it);
      CommandList flat = CommandList.decode(CommandList.copyOf(other).encoded());

      assertThat(CommandList.copyOf(model).equals(flat)).isEqualTo(model.equals(other));
      assertThat(flat.equals(model)).isEqualTo(model.equals(other));
    }
  }

  /** Logs store these bytes, and replicas hash them. */
  @Test
  void hasTheDocumentedBytes() {
    List<Command> commands =
        List.of(
            new Command(id(1, 2, 3), Bytes.utf8("ab")),
            new Command(id(1, 2, 4), Bytes.EMPTY),
            new Command(id(5, 6, -1), Bytes.utf8("c")));

    assertThat(HexFormat.of().formatHex(CommandList.copyOf(commands).encoded().toArray()))
        .isEqualTo(
            "0000000300000002" // commands and runs
                + "000000010000000000000002000000000000000300000002"
                + "000000050000000000000006ffffffffffffffff00000001"
                + "000000020000000200000003" // where the payloads end
                + "616263");
    assertThat(CommandList.copyOf(List.of()).encoded()).isEqualTo(Bytes.wrap(new byte[8]));
  }

  @Test
  void refusesARunThatContinuesTheOneBeforeIt() {
    List<Command> commands =
        List.of(new Command(id(1, 1, 1), Bytes.EMPTY), new Command(id(1, 1, 3), Bytes.EMPTY));
    byte[] bytes = CommandList.copyOf(commands).encoded().toArray();
    ByteBuffer.wrap(bytes).putLong(8 + 24 + 12, 2);

    assertThatIllegalArgumentException()
        .isThrownBy(() -> CommandList.decode(Bytes.wrap(bytes)))
        .withMessageContaining("not canonical");
  }

  /** An array for the highest of the claimed counts would end the test with an error. */
  @Test
  void decodesAnyBytesToACanonicalListOrRefusesThem() {
    int decoded = 0;
    int rounds = 100 * ROUNDS;
    for (int round = 0; round < rounds; round++) {
      Bytes bytes = damage(CommandList.copyOf(draw()).encoded().toArray());
      CommandList list;
      try {
        list = CommandList.decode(bytes);
      } catch (IllegalArgumentException e) {
        continue;
      }
      decoded++;
      assertThat(CommandList.copyOf(new ArrayList<>(list)).encoded()).isEqualTo(bytes);
    }
    assertThat(decoded).isBetween(rounds / 10, rounds * 9 / 10);
  }

  private Bytes damage(byte[] bytes) {
    ByteBuffer buffer = ByteBuffer.wrap(bytes);
    int count = COUNTS[random.nextInt(COUNTS.length)];
    int size = bytes.length;
    switch (random.nextInt(6)) {
      case 0 -> size = random.nextInt(size);
      case 1 -> buffer.putInt(0, count).putInt(4, count);
      case 2 -> buffer.putInt(4 * random.nextInt(size / 4), count);
      case 3 ->
          buffer.putLong(
              4 * random.nextInt(size / 4 - 1), SEQUENCES[random.nextInt(SEQUENCES.length)]);
      default -> bytes[random.nextInt(size)] ^= (byte) (1 << random.nextInt(8));
    }
    return Bytes.wrap(bytes, 0, size);
  }
}
