package io.github.multipaxos.system.stored;

import io.github.multipaxos.*;
import io.github.multipaxos.log.*;
import io.github.multipaxos.model.Members;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.file.*;
import java.time.*;
import java.util.*;
import java.util.concurrent.Callable;
import java.util.zip.*;

/** What the programs that write the samples share. It compiles with 022ffe1c and with 6a99f207. */
final class Writing {
  static final InstantSource CLOCK =
      InstantSource.offset(InstantSource.system(), Duration.between(Instant.now(), Instant.parse("2027-01-01T00:00:00Z")));
  static final Duration LONG = Duration.ofMinutes(1);
  // With an upgrade delay of 0, a cluster is founded at level 1.
  static final PaxosConfig CONFIG = PaxosConfig.builder()
      .operationTimeout(LONG).electionTimeout(Duration.ofSeconds(2)).snapshotBytes(0).upgradeDelay(Duration.ZERO).build();
  static final Map<String, byte[]> SAMPLE = new TreeMap<>();
  static Path root;

  interface Program { void run() throws Exception; }

  /** Runs a program in a new directory, and writes what it has kept to a zip file. */
  static void write(String zip, Program program) {
    try {
      root = Files.createTempDirectory("sample");
      program.run();
      try (var out = new ZipOutputStream(Files.newOutputStream(Path.of(zip)))) {
        out.setLevel(9);
        for (var it : SAMPLE.entrySet()) {
          var entry = new ZipEntry(it.getKey());
          entry.setTimeLocal(LocalDateTime.of(2000, 1, 1, 0, 0));
          out.putNextEntry(entry);
          out.write(it.getValue());
        }
      }
      Runtime.getRuntime().halt(0);
    } catch (Throwable e) {
      e.printStackTrace();
      Runtime.getRuntime().halt(1);
    }
  }

  /** Keeps the files as a kill of all members would leave them: it reads them until they have not changed meanwhile. */
  static void keepFiles() throws Exception {
    for (Map<String, ByteBuffer> before = null, now = read(); ; before = now, now = read()) {
      if (now != null && now.equals(before)) {
        now.forEach((name, bytes) -> SAMPLE.put(name, bytes.array()));
        return;
      }
    }
  }

  private static Map<String, ByteBuffer> read() throws Exception {
    Map<String, ByteBuffer> all = new TreeMap<>();
    try (var files = Files.walk(root)) {
      for (Path file : files.filter(Files::isRegularFile).filter(it -> !it.endsWith("lock")).toList()) {
        all.put(root.relativize(file).toString(), ByteBuffer.wrap(Files.readAllBytes(file)));
      }
      return all;
    } catch (NoSuchFileException | UncheckedIOException e) {
      return null;
    }
  }

  static void keep(String name, List<String> lines) {
    SAMPLE.put(name, (String.join("\n", lines) + "\n").getBytes());
  }

  static Members members(int firstPort, int count) {
    var all = new StringJoiner(",");
    for (int id = 1; id <= count; id++) all.add(id + "=127.0.0.1:" + (firstPort + id));
    return Members.parse(all.toString());
  }

  static void place(PaxosNode.Builder<?, ?> node, String cluster, int id, int firstPort) {
    node.cluster(cluster).self(id).members(members(firstPort, 3)).config(CONFIG).wallClock(CLOCK)
        .log(FileLog.in(root.resolve(cluster + "-" + id), FileLogOptions.DEFAULT.withSegmentBytes(256 << 10)));
  }

  static int levelOf(PaxosNode<?, ?> node) {
    return node.details().members().versions().level();
  }

  static void require(boolean holds, String what) {
    if (!holds) throw new IllegalStateException("expected " + what);
  }

  static void await(String what, Callable<Boolean> condition) throws Exception {
    for (long left = 500; !condition.call(); left--, Thread.sleep(50)) require(left > 0, what);
  }
}
