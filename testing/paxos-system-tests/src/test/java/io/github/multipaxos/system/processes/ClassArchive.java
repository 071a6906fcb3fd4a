package io.github.multipaxos.system.processes;

import io.github.multipaxos.testkit.process.TemporaryDirectory;
import io.github.multipaxos.transport.netty.Loopback;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.List;

/**
 * The classes of {@code kv-server.jar} in the form in which a JVM has loaded them, which saves a
 * third of the work of each start.
 */
final class ClassArchive {

  private static Path file;

  private ClassArchive() {}

  /** Returns the options for a JVM that runs a jar. Only the many starts of -Pfull repay a dump. */
  static synchronized List<String> optionsFor(Path jar) {
    if (!jar.equals(KvProcess.JAR) || Integer.getInteger("tests.oneIn", 1) > 1) {
      return List.of();
    }
    if (file == null) {
      file = dump();
    }
    return List.of("-XX:SharedArchiveFile=" + file);
  }

  private static Path dump() {
    Path archive = KvProcess.JAR.resolveSibling(ProcessHandle.current().pid() + ".jsa");
    archive.toFile().deleteOnExit();
    try (TemporaryDirectory scratch = TemporaryDirectory.in(archive.getParent())) {
      KvProcess node =
          new KvProcess(
              1,
              Loopback.freePort(),
              Loopback.members(1).toString(),
              scratch.path().resolve("data"),
              List.of("--status-port", "0"));
      node.start(List.of("-XX:ArchiveClassesAtExit=" + archive));
      try {
        node.awaitReady();
        JedisConnections.retrying(node, jedis -> jedis.set("key", "value"));
      } finally {
        node.terminate();
      }
      return archive;
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
