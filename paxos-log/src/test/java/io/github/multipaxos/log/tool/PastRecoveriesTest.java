package io.github.multipaxos.log.tool;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.multipaxos.model.ClusterId;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class PastRecoveriesTest {

  /** Released versions write and read these words, so they must not change. */
  @Test
  void findsTheNamesInAStoredReport(@TempDir Path directory) throws IOException {
    Files.writeString(directory.resolve("origin.txt"), "as  node 2 of cluster shop\n");

    PastRecoveries past = PastRecoveries.in(List.of(directory));

    assertThat(past.haveUsed(new ClusterId("shop"))).isTrue();
    assertThat(past.haveUsed(new ClusterId("shop-2"))).isFalse();
  }
}
