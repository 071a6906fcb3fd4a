package io.github.multipaxos.replica;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.multipaxos.session.SessionCommand;
import io.github.multipaxos.session.SessionReply;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** Rule BD9. */
class ErasedResultsTest {

  @Test
  void anErasureDropsTheResultOfAnIdleClientWhoseRetryIsStillRecognized() {
    try (var cluster = new ScriptedCluster(3, (it, step, at) -> it.count("calls"))) {
      var exec = new SessionCommand.Exec<>(cluster.open(60_000), 1, 0, "Ann Smith");
      cluster.send(1, exec);
      assertThat(cluster.send(2, exec)).isEqualTo(new SessionReply.Applied<>("Ann Smith"));

      cluster.node(1).erase().join();
      cluster.start(3, Map.of());

      for (int id = 1; id <= 3; id++) {
        assertThat(cluster.send(id, exec)).isInstanceOf(SessionReply.ResultDropped.class);
      }
      assertThat(cluster.state(3).rows()).containsEntry("calls", "1");
    }
  }
}
