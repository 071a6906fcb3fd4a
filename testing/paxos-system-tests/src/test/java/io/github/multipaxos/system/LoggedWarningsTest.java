package io.github.multipaxos.system;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.github.multipaxos.Moment;
import io.github.multipaxos.NodeWarning;
import io.github.multipaxos.host.PaxosHost;
import io.github.multipaxos.replica.Replica;
import io.github.multipaxos.replica.TableMachine;
import io.github.multipaxos.table.Table;
import io.github.multipaxos.transport.netty.Loopback;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;

/** The threads of a replica log its warnings, although nobody asks for its status. */
@Isolated // captures the log
class LoggedWarningsTest {

  record State(Table<Long, String> letters) {}

  static final class Post extends TableMachine<State, Long, Long> {
    @Override
    public String name() {
      return "post";
    }

    @Override
    public Long apply(Long delivered, Moment at) {
      return delivered;
    }
  }

  @TempDir private Path data;

  @Test
  void includeThoseOfTheApplication() throws IOException {
    try (CapturedLog log = CapturedLog.begin();
        PaxosHost host =
            PaxosHost.builder().self(1).members(Loopback.members(1)).data(data).start();
        var replica =
            Replica.builder(new Post())
                .node(
                    it ->
                        host.main()
                            .accept(it.warnings(() -> List.of(NodeWarning.of("MINE", "words")))))
                .start()) {
      replica.whenReady().join();
      await()
          .atMost(Duration.ofMinutes(1))
          .until(() -> log.take().stream().anyMatch(it -> it.startsWith("WARN MINE: words")));
    }
  }

  @Test
  void anIdThatIsAppendedToTheMemberListIsReported() throws IOException {
    String first = Loopback.members(1).toString();
    try (CapturedLog log = CapturedLog.begin()) {
      try (var post = Replica.start(new Post(), 1, first, data)) {
        post.whenReady().join();
        post.propose(1L).join();
      }
      assertThat(log.take()).noneMatch(it -> it.contains("the member list"));

      Replica.start(new Post(), 1, first + ",2=127.0.0.1:1", data).close();

      assertThat(log.take())
          .filteredOn(it -> it.contains("the member list"))
          .singleElement()
          .asString()
          .contains("ids=[2]", "paxos members");
    }
  }
}
