package io.github.multipaxos.system.compatibility;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.assertj.core.api.Assertions.assertThat;

import io.github.multipaxos.PaxosNode;
import io.github.multipaxos.system.migration.Samples;
import io.github.multipaxos.testkit.memory.MemoryNetwork;
import java.io.IOException;
import java.io.StringWriter;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import java.util.zip.CRC32C;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Guards the exit codes and the JSON fields of the subcommands of paxos that work on files. */
class FileCommandsTest {

  /** A command of eight bytes that can be found in a segment. */
  private static final String MARK = "the mark";

  @TempDir private Path directory;
  private final List<String> lines = new ArrayList<>();

  @Test
  void keepTheirExitCodesAndFields() throws Exception {
    Path one = directory.resolve("1");
    Path two = directory.resolve("2");
    Path backup = directory.resolve("backup");
    Path missing = directory.resolve("missing");
    write(one, two, backup);

    paxos("the backup is intact", "restore", backup);
    paxos("restored", "restore", backup, "--to=" + directory.resolve("a"), "--cluster=a");
    paxos("no such file", "restore", missing);
    paxos("wrong arguments", "restore");
    paxos("only the report", "recover", one);
    paxos("the nodes are a majority", "recover", one, two);
    paxos("no such directory", "recover", missing);
    paxos("wrong arguments", "recover");
    Path to = directory.resolve("b");
    paxos("recovered", "recover", one, "--to=" + to, "--cluster=b", "--accept-data-loss");
    lines.add(Commands.paxosWritingTo(new BrokenOutput(), "internal error", "log stat", one));

    Path old = Samples.unpack("solo", directory).resolve("n1");
    paxos("only the report", "migrate", old);
    paxos("migrated", "migrate", old, "--to=" + directory.resolve("c"), "--cluster=c");
    paxos("not the old format", "migrate", one);
    paxos("no such directory", "migrate", missing);
    paxos("wrong arguments", "migrate");
    paxos("needs migration", "log verify", old);

    inspect("intact", one);
    inspect("no such directory", missing);
    damage(one);
    inspect("damaged", one);
    raiseFormat(two);
    paxos("written by a later release", "log verify", two);
    paxos("written by a later release", "log stat", two);

    RecordedLines.check("paxos-on-files.txt", lines);
  }

  /** Two voters need each other, so each has every command in a frame of its own. */
  private static void write(Path one, Path two, Path backup) throws IOException {
    MemoryNetwork network = MemoryNetwork.threaded();
    try (PaxosNode<Long, Long> first = start(1, one, network);
        PaxosNode<Long, Long> second = start(2, two, network)) {
      first.propose(1L).join();
      first.backup(backup).join();
      second.propose(1L).join();
      second.snapshot().join();
      for (long command :
          new long[] {2, 3, ByteBuffer.wrap(MARK.getBytes(US_ASCII)).getLong(), 4, 5}) {
        second.propose(command).join();
      }
    }
  }

  private static PaxosNode<Long, Long> start(int id, Path data, MemoryNetwork network)
      throws IOException {
    return Nodes.in(data, 1)
        .self(id)
        .members("1=localhost:1,2=localhost:2")
        .transport(network.newTransport())
        .start();
  }

  private static void damage(Path data) throws IOException {
    Path segment = data.resolve("segment-000000000001.log");
    String bytes = Files.readString(segment, ISO_8859_1);
    assertThat(bytes.indexOf(MARK)).as("the offset of the marked command").isPositive();
    Files.writeString(segment, bytes.replace(MARK, "damaged!"), ISO_8859_1);
    byte[] snapshot = Files.readAllBytes(snapshotIn(data));
    snapshot[snapshot.length - 1] ^= 1;
    Files.write(snapshotIn(data), snapshot);
  }

  /**
   * Sets the format in the header of the snapshot, and its checksum; see docs/internals/storage.md.
   */
  private static void raiseFormat(Path data) throws IOException {
    ByteBuffer snapshot = ByteBuffer.wrap(Files.readAllBytes(snapshotIn(data)));
    CRC32C checksum = new CRC32C();
    checksum.update(snapshot.putShort(4, (short) 999).slice(0, 124));
    Files.write(snapshotIn(data), snapshot.putInt(124, (int) checksum.getValue()).array());
  }

  private static Path snapshotIn(Path data) throws IOException {
    try (Stream<Path> files = Files.list(data)) {
      return files.filter(it -> it.toString().endsWith(".bin")).findAny().orElseThrow();
    }
  }

  private void inspect(String situation, Path data) throws Exception {
    paxos(situation, "log verify", data);
    paxos(situation, "log stat", data);
    paxos(situation, "log dump", data, "--payload");
    paxos(situation, "log dump --commands", data);
    paxos(situation, "log dump --snapshots", data);
  }

  private void paxos(String situation, String subcommand, Object... arguments) throws Exception {
    lines.addAll(Commands.paxos(situation, subcommand, arguments));
  }

  /** Fails in a way that no command expects. */
  private static final class BrokenOutput extends StringWriter {
    @Override
    public void write(String text, int offset, int length) {
      throw new IllegalStateException("the test provokes an internal error");
    }
  }
}
