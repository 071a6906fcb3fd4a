package io.github.multipaxos.host;

import static java.time.Duration.ofMinutes;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;

import io.github.multipaxos.model.Versions;
import io.github.multipaxos.node.base.Levels;
import io.github.multipaxos.protocol.step.LevelRules;
import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A new group does not end the rollback of its hosts (rule M12). */
class NewGroupLevelTest {

  @TempDir private Path root;
  private VirtualHosts hosts;

  @BeforeEach
  void create() {
    hosts = new VirtualHosts(root, 3);
  }

  @AfterEach
  void stop() {
    hosts.close();
  }

  private int levelOf(String group) {
    return hosts.node(1, group).details().members().versions().level();
  }

  /** Restarts the hosts with a release that has one more level. */
  private void restartWithNextRelease(String groups) throws IOException {
    hosts.found("main").plus(1, "main", 7);
    hosts.driver.advance(ofSeconds(1));
    hosts.driver.serveAt(Levels.upTo(Versions.NEWEST_LEVEL + 1));
    for (int id = 1; id <= 3; id++) {
      hosts.start(id, groups, "upgrade-delay=1m");
    }
  }

  private void addLate() throws IOException {
    for (int id = 1; id <= 3; id++) {
      hosts.add(id, "late");
    }
    hosts.plus(1, "late", 1);
  }

  @Test
  void beginsAtTheLevelOfTheOthersAndIsUpgradedLikeThem() throws IOException {
    restartWithNextRelease("main");
    addLate();
    assertThat(levelOf("late")).isEqualTo(levelOf("main")).isEqualTo(Versions.NEWEST_LEVEL);

    hosts.driver.advance(ofMinutes(1).plusSeconds(10));
    assertThat(levelOf("late")).isEqualTo(levelOf("main")).isEqualTo(Versions.NEWEST_LEVEL + 1);
  }

  @Test
  void takesNoLevelWhileThatOfAStoredGroupIsUnknown() throws IOException {
    restartWithNextRelease("");
    addLate();

    assertThat(levelOf("late")).isEqualTo(LevelRules.SERVED);
  }

  @Test
  void beginsAtTheNewestLevelOnHostsThatAreNewOrUpgraded() throws IOException {
    hosts.found("main a b");
    addLate();

    assertThat(hosts.host(1).groups().keySet())
        .hasSize(4)
        .allMatch(it -> levelOf(it) == Versions.NEWEST_LEVEL);
  }
}
