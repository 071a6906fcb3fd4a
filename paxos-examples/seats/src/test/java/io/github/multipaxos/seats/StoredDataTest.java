package io.github.multipaxos.seats;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.multipaxos.replica.Replay;
import io.github.multipaxos.replica.ReplayOptions;
import io.github.multipaxos.replica.TestCluster;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Uses the data that the example of commit 414d053a wrote, without typed requests or an index. */
@Tag("full") // only -Pfull tests this module
class StoredDataTest {

  @Test
  void theLogAndTheSnapshotLeadToTheSameHash(@TempDir Path data) throws Exception {
    MoveToTablesTest.unpack(Path.of("src/test/resources/414d053a/data.zip"), data);

    for (var options :
        List.of(ReplayOptions.defaults(), ReplayOptions.defaults().fromNewestSnapshot())) {
      try (var cluster = TestCluster.from(data, Seats::new, options)) {
        var replay = cluster.replay();
        assertThat(replay.hash()).as("%s", replay).isEqualTo(Replay.Hash.MATCHES);
        assertThat(replay.toString()).doesNotContain("other results");
        assertThat(replay.state().taken().keySet()).containsExactly(1L, 2L, 11L, 12L);
        assertThat(cluster.replica(1).client().call(new Seats.Bookings(0)).join().seats())
            .extracting(Change.Seat::seat)
            .containsExactly(1L, 11L);
      }
    }
  }
}
