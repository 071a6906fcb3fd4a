package io.github.multipaxos.session;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.management.ThreadMXBean;
import io.github.multipaxos.Codec;
import io.github.multipaxos.Moment;
import io.github.multipaxos.Snapshot;
import io.github.multipaxos.StateMachine;
import io.github.multipaxos.model.Bytes;
import io.github.multipaxos.model.Command;
import io.github.multipaxos.model.CommandId;
import io.github.multipaxos.model.CommandList;
import io.github.multipaxos.model.Decree;
import io.github.multipaxos.model.NodeId;
import java.io.InputStream;
import java.lang.management.ManagementFactory;
import java.lang.management.MemoryType;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.function.IntFunction;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Isolated;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Compares the reported memory size of commands, decrees and sessions, which all memory budgets
 * use, with the memory that the JVM allocates for them.
 */
@Isolated // measures the heap
class MemoryBudgetTest {

  private static final int COUNT = 1000;
  private static final int DECREES = 20_000;
  private static final NodeId NODE = NodeId.of(1);

  private final ThreadMXBean threads = (ThreadMXBean) ManagementFactory.getThreadMXBean();

  private static Command command(int sequence, int payloadBytes) {
    return new Command(new CommandId(NODE, 1, sequence), Bytes.wrap(new byte[payloadBytes]));
  }

  /** Returns the average number of bytes that the JVM allocates for one object. */
  private long allocated(IntFunction<Object> made) {
    List<Object> kept = new ArrayList<>(COUNT);
    kept.add(made.apply(0)); // loads the classes
    long before = threads.getCurrentThreadAllocatedBytes();
    for (int i = 1; i < COUNT; i++) {
      kept.add(made.apply(i));
    }
    return (threads.getCurrentThreadAllocatedBytes() - before) / (COUNT - 1);
  }

  @ParameterizedTest
  @ValueSource(ints = {0, 1, 8, 100, 10_000})
  void aCommandUsesAtMostItsReportedSize(int payloadBytes) {
    long said = command(0, payloadBytes).bytes();

    assertThat(allocated(i -> command(i, payloadBytes))).isBetween(said / 2, said);
  }

  @ParameterizedTest
  @ValueSource(ints = {1, 2, 50})
  @Tag("full")
  void aDecreeUsesAtMostItsReportedSize(int commands) {
    List<Command> batch =
        IntStream.range(0, commands).mapToObj(sequence -> command(sequence, 8)).toList();
    List<Decree> kept = new ArrayList<>(3 * DECREES);
    long[] bytesEach = new long[3];

    for (int round = 0; round < bytesEach.length; round++) {
      long before = usedBytes();
      for (int i = 0; i < DECREES; i++) {
        Bytes received = CommandList.copyOf(batch).encoded();
        kept.add(new Decree.CommandBatch(0, 0, CommandList.decode(received)));
      }
      bytesEach[round] = (usedBytes() - before) / DECREES;
    }

    // The median, because what earlier tests left may be freed during one of the rounds.
    Arrays.sort(bytesEach);
    assertThat(bytesEach[1]).isBetween(8L * commands, kept.get(0).bytes());
  }

  /** Answers with 200 bytes, so that sessions and results both use up their half of the limit. */
  private static final class LongAnswers implements StateMachine<Long, byte[]> {
    @Override
    public byte[] apply(Long command, Moment at) {
      return new byte[200];
    }

    @Override
    public Snapshot snapshot() {
      return out -> {};
    }

    @Override
    public void restore(InputStream in) {}
  }

  @Test
  void aFullSessionTableUsesAtMostItsLimit() {
    SessionLimits limits = SessionLimits.defaults().withMaxBytes(16 << 20);

    long[] sizes = {bytesOfFullTable(limits), bytesOfFullTable(limits), bytesOfFullTable(limits)};

    // What earlier tests left may be freed during a measurement, which lowers its result. The
    // largest result is therefore the most exact one.
    assertThat(Arrays.stream(sizes).max().orElseThrow())
        .isBetween(limits.maxBytes() / 2, limits.maxBytes());
  }

  private static long bytesOfFullTable(SessionLimits limits) {
    Codec<byte[]> answers = Codec.of(bytes -> bytes, ByteBuffer::array);
    SessionMachine<Long, byte[]> machine = new SessionMachine<>(new LongAnswers(), answers, limits);
    long before = usedBytes();

    long slot = 0;
    while (machine.apply(new SessionCommand.Open<>(1000), new Moment(++slot, 1))
        instanceof SessionReply.Opened<byte[]> opened) {
      for (int sequence = 1; sequence <= limits.maxInFlightCommands(); sequence++) {
        machine.apply(
            new SessionCommand.Exec<>(opened.session(), sequence, 0, 1L), new Moment(++slot, 1));
      }
    }

    long bytes = usedBytes() - before;
    assertThat(machine.sessions()).isPositive(); // also keeps the table reachable until here
    return bytes;
  }

  /**
   * Returns what a collection left. The current usage would include the allocation buffers that
   * other threads have taken since. Needs MarkSweepAlwaysCompactCount=1, as in the root pom.xml.
   */
  private static long usedBytes() {
    System.gc();
    return ManagementFactory.getMemoryPoolMXBeans().stream()
        .filter(pool -> pool.getType() == MemoryType.HEAP)
        .mapToLong(pool -> pool.getCollectionUsage().getUsed())
        .sum();
  }
}
