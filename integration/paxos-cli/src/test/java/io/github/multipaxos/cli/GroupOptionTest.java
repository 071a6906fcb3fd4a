package io.github.multipaxos.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.multipaxos.operations.MemoryHost;
import io.github.multipaxos.operations.OperationsOptions;
import io.github.multipaxos.operations.OperationsServer;
import io.github.multipaxos.operations.Total;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The command acts on the groups that it names, and never passes off one for all. */
@Tag("full")
class GroupOptionTest {

  private static final OperationsOptions OPTIONS = OperationsOptions.onPort(0).withChanges();

  private final Terminal terminal = new Terminal();
  @TempDir Path files;

  @Test
  void requiresAGroupOrAllForBackupsAndChanges() throws IOException {
    try (MemoryHost host = new MemoryHost().start("main", "orders");
        OperationsServer page = host.serve(OPTIONS)) {
      Path file = files.resolve("one");

      assertThat(terminal.ask(page, "backup", file)).isEqualTo(64);
      assertThat(terminal.err()).contains("[main, orders]. Add --all, or --group NAME");
      assertThat(terminal.ask(page, "members", "priority", 1, 5)).isEqualTo(64);
      assertThat(terminal.ask(page, "backup", file, "--all", "--group=orders")).isEqualTo(64);
      assertThat(terminal.ask(page, "status", "--group=../main")).isEqualTo(64);
      assertThat(terminal.err()).contains("no group '../main' on this host; it has [main, orders]");
      assertThat(files).isEmptyDirectory();

      assertThat(terminal.ask(page, "backup", file, "--group=Orders")).isZero();
      assertThat(terminal.out()).startsWith("saved cluster shop.orders through");
      assertThat(terminal.ask(page, "status", "--group=orders")).isZero();
      assertThat(terminal.out()).startsWith("node 1 of cluster shop.orders is ready");
    }
  }

  @Test
  void namesTheDirectoryOnlyIfAllGroupsAreSaved() throws IOException {
    try (MemoryHost host = new MemoryHost().start("main", "orders", "seats");
        OperationsServer page = host.serve(OPTIONS)) {
      assertThat(terminal.ask(page, "backup", "--all", files.resolve("whole"))).isZero();
      assertThat(files.resolve("whole").toFile().list())
          .containsExactlyInAnyOrder(
              "backup-list.txt", "main.backup", "orders.backup", "seats.backup");
      assertThat(terminal.run("restore", "--all", files.resolve("whole"))).isZero();

      host.fail("orders");
      host.unstarted.add("late");

      assertThat(terminal.ask(page, "backup", "--all", files.resolve("part"))).isEqualTo(75);
      assertThat(terminal.err()).contains("lacks the groups [late, orders]", "Only 2 of 4 groups");
      assertThat(files.resolve("part")).doesNotExist();
      Path left = files.toFile().listFiles(it -> it.getName().startsWith("part"))[0].toPath();
      Path renamed = Files.move(left, files.resolve("renamed"));
      assertThat(terminal.run("restore", "--all", renamed)).isEqualTo(66);
      assertThat(terminal.err()).contains("that backup has failed", "--without late,orders");
      assertThat(terminal.run("restore", "--all", renamed, "--without=late,orders")).isZero();
    }
  }

  @Test
  void namesTheOptionForTheRowsOfAHostWithoutAMainGroup() throws IOException {
    try (MemoryHost host = new MemoryHost().start("orders");
        OperationsServer page = host.serve(OPTIONS)) {
      page.showRows();

      assertThat(terminal.ask(page, "tables")).isEqualTo(75);
      assertThat(terminal.err()).contains("no main group", "--group NAME");
    }
  }

  @Test
  void takesALoneNodeForTheMainGroup() throws IOException {
    try (Total.Cluster cluster = Total.cluster(1);
        OperationsServer page = OperationsServer.start(cluster.node(1), OPTIONS)) {
      assertThat(terminal.ask(page, "backup", "--all", files.resolve("all"))).isZero();
      assertThat(files.resolve("all/main.backup")).isNotEmptyFile();
      assertThat(terminal.ask(page, "members", "--all", "--dry-run", "priority", 1, 5)).isZero();
      assertThat(terminal.ask(page, "snapshot", "--group=main")).isZero();
      assertThat(terminal.ask(page, "snapshot", "--group=orders")).isEqualTo(64);
      assertThat(terminal.err()).contains("this node is not a host");
    }
  }
}
