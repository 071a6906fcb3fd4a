package io.github.multipaxos.model;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class KnownPeerTest {

  private static final NodeId JUDGE = NodeId.of(1);
  private static final NodeId NODE = NodeId.of(3);

  /** The processes of a directory's first boots are 71, 72, and so on. */
  private final KnownPeer met = KnownPeer.of(shown(0xabc, opened(5)));

  private static Identity shown(long incarnation, Boots boots) {
    return new Identity(new ClusterId("c"), NODE, incarnation, boots);
  }

  private static Boots opened(long boots) {
    Boots opened = Boots.NONE;
    for (long boot = 1; boot <= boots; boot++) {
      opened = opened.opened(70 + boot);
    }
    return opened;
  }

  /** As {@link #opened}, but other processes opened the directory after the given boot. */
  private static Boots parted(long afterBoot, long boots) {
    Boots opened = opened(afterBoot);
    for (long boot = afterBoot + 1; boot <= boots; boot++) {
      opened = opened.opened(900 + boot);
    }
    return opened;
  }

  /** Compares every possible identity of a peer with the noted one. */
  @Test
  void findsTheAmnesiaOfADirectoryThatLacksANotedBoot() {
    for (long incarnation = 0xabb; incarnation <= 0xabd; incarnation++) {
      for (long boots = 1; boots <= 9; boots++) {
        for (long afterBoot = 0; afterBoot <= boots; afterBoot++) {
          assertThat(met.amnesiaOf(shown(incarnation, parted(afterBoot, boots))).orElse(null))
              .as("incarnation %x, %s boots, diverged after boot %s", incarnation, boots, afterBoot)
              .isEqualTo(expected(incarnation, boots, afterBoot));
        }
      }
    }
  }

  private static Amnesia expected(long incarnation, long boots, long afterBoot) {
    if (incarnation != 0xabc) {
      return Amnesia.OTHER_DIRECTORY;
    }
    if (boots < 5) {
      return Amnesia.OLDER_DIRECTORY;
    }
    if (afterBoot >= 5) {
      return null;
    }
    return boots == 5 ? Amnesia.COPIED_DIRECTORY : Amnesia.DIVERGED_DIRECTORY;
  }

  /** A backup was opened many times before it connected to any node. */
  @Test
  void recognizesACopyWhileTheDirectoryListsTheNotedBoot() {
    long reach = 5 + Boots.MAX_BOOT_IDS - 1;

    assertThat(met.amnesiaOf(shown(0xabc, parted(4, reach)))).contains(Amnesia.DIVERGED_DIRECTORY);
    assertThat(met.amnesiaOf(shown(0xabc, opened(reach)))).isEmpty();
  }

  /** Such a backup cannot be distinguished from a healthy node that was restarted as often. */
  @Test
  void acceptsADirectoryThatNoLongerListsTheNotedBoot() {
    long beyond = 5 + Boots.MAX_BOOT_IDS;

    assertThat(met.amnesiaOf(shown(0xabc, opened(beyond)))).isEmpty();
    assertThat(met.amnesiaOf(shown(0xabc, parted(4, beyond)))).isEmpty();
    assertThat(met.amnesiaOf(shown(0xabc, Boots.latest(6, 76)))).isEmpty();
  }

  @Test
  void explainsTheCauseAndTheNextStep() {
    assertThat(Amnesia.OTHER_DIRECTORY.explain(JUDGE, met, shown(0xdef, opened(1))))
        .contains("node 3", "a different data directory", "def", "node 1", "abc")
        .containsSubsequence("'paxos members replace'", "see 'paxos recover'")
        .endsWith(
            "never served a client, stop all nodes, empty all data directories and start again");
    assertThat(Amnesia.OLDER_DIRECTORY.explain(JUDGE, met, shown(0xabc, opened(4))))
        .contains("node 3", "older copy", "boot 4", "node 1", "boot 5")
        .endsWith("if that is permanently lost, see 'paxos recover'");
    assertThat(Amnesia.COPIED_DIRECTORY.explain(JUDGE, met, shown(0xabc, parted(4, 5))))
        .contains("node 3", "a copy", "another process with boot 5")
        .endsWith("if that is permanently lost, see 'paxos recover'");
    assertThat(Amnesia.DIVERGED_DIRECTORY.explain(JUDGE, met, shown(0xabc, parted(2, 7))))
        .contains("node 3", "diverged after boot 4 or earlier")
        .contains("its boot 5 belongs to another process than the one known to node 1")
        .contains("an old backup that was opened again, or a copy")
        .endsWith("if that is permanently lost, see 'paxos recover'");
  }
}
