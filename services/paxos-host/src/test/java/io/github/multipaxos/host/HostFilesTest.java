package io.github.multipaxos.host;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.multipaxos.files.FileTrees;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/** Who may read the files of a host, and what it does when they are deleted. */
@DisabledOnOs(value = OS.WINDOWS, disabledReason = "its files have no modes, and stay while open")
class HostFilesTest {

  @TempDir Path root;

  private static void assertPrivate(Path data, List<String> names) throws IOException {
    for (String name : names) {
      assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(data.resolve(name))))
          .as(name)
          .endsWith("------");
    }
  }

  @Test
  void letsOnlyTheOwnerReadNotesAndGroupsThatDoNotStart() throws IOException {
    List<String> names = List.of("host", "host/orders.group", "groups", ".retired");
    try (VirtualHosts hosts = new VirtualHosts(root, 1)) {
      hosts.permitted.clear(); // The host is to create its directory itself.
      hosts.start(1, "orders");
      Path data = hosts.data(1);
      assertPrivate(data, List.of("", "host", "host/orders.group", "groups", "groups/orders"));
      hosts.stop(1);
      Files.createDirectory(data.resolve(".retired"));
      for (String name : names) {
        Files.setPosixFilePermissions(
            data.resolve(name), PosixFilePermissions.fromString("rwxr-xr-x"));
      }

      hosts.start(1, "");

      assertPrivate(data, names);
    }
  }

  /** On threads, because no simulated log looks for its files. */
  @Test
  void stopsOnlyTheGroupWhoseDirectoryIsDeleted() throws IOException {
    try (TestHosts hosts = new TestHosts(root, 1).found("main orders")) {
      Path orders = hosts.data(1).resolve("groups/orders");

      FileTrees.delete(Files.move(orders, root.resolve("deleted")));

      hosts.until(() -> hosts.node(1, "orders").details().failure().isPresent());
      assertThat(hosts.node(1, "orders").details().failure().orElseThrow())
          .contains(orders + " has lost its file");
      assertThat(hosts.plus(1, "main", 1)).isOne();
      assertThat(orders).doesNotExist();
    }
  }
}
