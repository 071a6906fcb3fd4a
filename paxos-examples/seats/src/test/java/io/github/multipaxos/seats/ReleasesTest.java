package io.github.multipaxos.seats;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.multipaxos.client.CallOptions;
import io.github.multipaxos.replica.TestCluster;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Refuses a change of the service that would harm the data of an earlier release. */
@Tag("full") // only -Pfull tests this module
class ReleasesTest {

  private static final Path RELEASES = Path.of("src/test/releases");

  @Test
  void mayFollowEachRelease() {
    assertThat(TestCluster.checkReleases(RELEASES, Seats::new)).as("unchecked commands").isEmpty();
  }

  /** Each release that is deployed gets a new name here. */
  @Test
  void savesThisRelease() {
    try (var cluster = TestCluster.start(Seats::new)) {
      var seats = cluster.replica(1).client();
      seats.call(new Seats.Hold(1, "Ada", 60)).join();
      seats.call(new Seats.Hold(2, "Bob", 60)).join();
      seats.call(new Seats.Hold(2, "Eve", 60)).join();
      seats
          .call(
              new Seats.Book(2, "Bob"),
              CallOptions.defaults().withKey("booking", Duration.ofDays(1)))
          .join();
      seats.call(new Seats.Report(9, 2)).join();
      seats.call(new Seats.Report(4, 1)).join();
      cluster.advanceTime(Duration.ofMinutes(2));

      assertThat(seats.call(new Seats.Book(1, "Ada")).join()).isInstanceOf(Reply.Conflict.class);
      cluster.saveRelease(RELEASES.resolve("1.0"));
    }
  }
}
