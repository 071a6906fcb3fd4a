package io.github.multipaxos.commit;

import static io.github.multipaxos.commit.Application.Told.ROLLED_BACK;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.github.multipaxos.Codec;
import io.github.multipaxos.coordination.Config;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class EmbeddedOutageTest extends OutageScenarios {

  EmbeddedOutageTest() {
    super(LockCluster.Mode.EMBEDDED);
  }

  @Test
  void aFullStoreRejectsCommitsAndStillLetsThemBeResolved() {
    Application dead = coordinator();
    Application coordinator = coordinator();
    int decided = newRow();
    var told = stall(dead, decided, "decide.after");
    Config<byte[]> config = observer.config(Codec.bytes());
    int fillers = 0;
    for (int size = 256 << 10; size > 0; ) {
      if (config.put("f" + fillers++, new byte[size]).handle((version, full) -> full).join()
          != null) {
        size /= 4;
      }
    }

    int refused = newRow();
    assertThat(coordinator.write(refused).join()).isEqualTo(ROLLED_BACK);
    dead.die();
    resolver();
    awaitNonePrepared();
    await().atMost(Duration.ofMinutes(1)).until(() -> config.list(Verdicts.OPEN).join().isEmpty());
    assertThat(config.list(Verdicts.KEPT).join()).hasSize(1);

    IntStream.range(0, fillers)
        .mapToObj(it -> config.delete("f" + it))
        .toList()
        .forEach(CompletableFuture::join);
    dead.faults.wake();
    assertThat(check(decided, told.join())).isTrue();
    check(refused, ROLLED_BACK);
  }
}
