package io.github.multipaxos.system.formats;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.github.multipaxos.Backup;
import io.github.multipaxos.cli.file.BackupList;
import io.github.multipaxos.model.ClusterId;
import io.github.multipaxos.model.NodeId;
import java.time.Instant;
import java.util.List;
import java.util.Map;

/** The list of the groups in a backup of a host. */
final class BackupListFormat {

  private BackupListFormat() {}

  static List<Format> all() {
    Instant taken = Instant.ofEpochMilli(Values.TIME_MILLIS);
    Backup main = new Backup(new ClusterId("shop"), NodeId.of(1), 7, taken, 100, 5);
    BackupList list = BackupList.of(List.of("main", "Order-book.2"), Map.of("main", main));
    return List.of(
        new Format("backup-list", Format.number(BackupList.class, "VERSION"))
            .example(
                "saved-and-unsaved",
                () -> list.text().getBytes(UTF_8),
                bytes ->
                    assertThat(BackupList.parse(new String(bytes, UTF_8)).text())
                        .isEqualTo(list.text())));
  }
}
