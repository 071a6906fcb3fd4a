package io.github.multipaxos.cli;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

/** Released nodes send these words, so the command must go on reading them. */
class ProgressTextTest {

  @Test
  void findsWhatAChangeWaitsFor() {
    String line = "waiting for new members to catch up: [4]";

    assertThat(ProgressText.waitIn(line + "\nNODE  KIND\n")).contains(line);
    assertThat(ProgressText.waitIn("NODE  KIND\n")).isEmpty();
  }

  @Test
  void findsThatTheNodeWasRemoved() {
    String removed = "not ready\nthis node is not a member: it was removed from the cluster. Stop";

    assertThat(ProgressText.saysRemoved(removed)).isTrue();
    assertThat(ProgressText.saysRemoved("not ready\nthis node knows no leader")).isFalse();
  }
}
