package io.github.multipaxos.examples.outbox;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.github.multipaxos.Moment;
import io.github.multipaxos.client.RefusedException;
import io.github.multipaxos.client.member.ClientServer;
import io.github.multipaxos.client.remote.RemoteClient;
import io.github.multipaxos.examples.outbox.Jobs.Job;
import io.github.multipaxos.replica.Replica;
import io.github.multipaxos.testkit.cluster.ClusterFixture;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;

class JobsTest {

  private static final Duration PATIENCE = Duration.ofMinutes(1);
  private static final Moment START = new Moment(1, 1000);

  private final Jobs jobs = new Jobs();

  @Test
  void aJobWaitsAgainWhenItsLeaseEnds() {
    Job job = take();
    assertThat(jobs.apply(new Jobs.Take(10), START)).isEmpty();

    Moment later = new Moment(2, 1010);
    jobs.onTime(later);

    assertThat(jobs.apply(new Jobs.Take(10), later)).contains(job);
  }

  @Test
  void aFullOutboxRefusesUntilRowsAreSent() {
    for (int row = 0; row < Jobs.MAX_OUTBOX_ROWS; row++) {
      assertThat(jobs.apply(new Jobs.Finish(take().id()), START)).isPresent();
    }
    var finish = new Jobs.Finish(take().id());

    assertThatThrownBy(() -> jobs.apply(finish, START)).hasMessageContaining("outbox is full");

    assertThat(jobs.apply(new Jobs.Sent(Long.MAX_VALUE), START)).isEmpty();
    assertThat(jobs.apply(finish, START)).isPresent();
  }

  private Job take() {
    assertThat(jobs.apply(new Jobs.Submit("sweep"), START)).isPresent();
    return jobs.apply(new Jobs.Take(10), START).orElseThrow();
  }

  @Test
  void onlyAMemberCanRemoveRowsOfTheOutbox() throws IOException {
    try (var replica = Replica.builder(jobs).node(node -> ClusterFixture.alone(node)).start();
        var server = ClientServer.builder(replica.endpoint()).port(0).start();
        var remote =
            RemoteClient.builder(new Jobs().service())
                .seeds("127.0.0.1:" + server.port())
                .start()) {
      Job job = remote.exec(new Jobs.Submit("sweep"), PATIENCE).join().orElseThrow();
      remote.exec(new Jobs.Take(3_600_000), PATIENCE).join();
      remote.exec(new Jobs.Finish(job.id()), PATIENCE).join();
      var sent = new Jobs.Sent(Long.MAX_VALUE);

      for (var client : List.of(remote, replica.client())) {
        assertThatThrownBy(() -> client.exec(sent, PATIENCE).join())
            .hasCauseInstanceOf(RefusedException.class)
            .hasMessageContaining("only a member");
        assertThatThrownBy(() -> client.query(sent).join())
            .hasCauseInstanceOf(RefusedException.class);
      }
      assertThat(replica.read(Jobs.State::outbox).join().values()).containsExactly(job);

      replica.propose(sent).join();
      assertThat(replica.read(Jobs.State::outbox).join().values()).isEmpty();
    }
  }
}
