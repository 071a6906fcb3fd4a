package io.github.multipaxos.testkit.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.github.multipaxos.PaxosNode;
import io.github.multipaxos.model.Members;
import io.github.multipaxos.model.NodeId;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Three nodes on real files, and what happens when a directory is not what it was. */
@Tag("full")
class LostDirectoryTest {

  @TempDir private Path parent;

  private final Sites world = new Sites();
  private final List<Site> sites = new ArrayList<>();
  private Members members;
  private Site one;
  private Site two;
  private Site three;

  @BeforeEach
  void begin() throws IOException {
    members = Members.parse("1=localhost:1,2=localhost:2,3=localhost:3");
    one = site(1, "one");
    two = site(2, "two");
    three = site(3, "three");
  }

  private Site site(int id, String directory) {
    Site site = new Site(world, members, id, parent.resolve(directory));
    sites.add(site);
    return site;
  }

  @AfterEach
  void closeAll() {
    sites.forEach(Site::close);
  }

  private void startAll() throws IOException {
    one.start();
    two.start();
    three.start();
    one.write("together");
    for (Site site : List.of(one, two, three)) {
      world
          .driver()
          .await(() -> site.node().details().awaited().isEmpty() && !site.applied().isEmpty());
    }
  }

  private void restartPeersOfThree() throws IOException {
    one.close();
    two.close();
    one.start();
    two.start();
  }

  @Test
  void aClusterInWhichEveryDirectoryIsNewComesUp() throws Exception {
    startAll();

    assertThat(three.node().details().awaited()).isEmpty();
    assertThat(three.node().details().failure()).isEmpty();
  }

  @Test
  void aNewNodeWaitsUntilEveryOtherMemberHasVouched() throws Exception {
    one.start();
    two.start();

    OperationResult answer = OperationResult.of(one.node().propose("alone", Duration.ofSeconds(1)));

    assertThat(answer).isEqualTo(OperationResult.NO_LEADER_IN_TIME);
    assertThat(one.node().details().awaited()).contains(NodeId.of(3));
    assertThat(one.readLocally()).isEqualTo(new OperationResult.Done(List.of()));
    three.start();
    one.write("together");
    assertThat(one.applied()).containsExactly("together");
  }

  @Test
  void anAdmittedNodeDoesNotAskAgain() throws Exception {
    startAll();
    sites.forEach(Site::close);

    one.start();
    two.start();

    assertThat(one.node().details().awaited()).isEmpty();
    one.write("without the third");
  }

  @Test
  void aLostDirectoryNeverVotesAgainAndSaysWhyAlsoAfterAllPeersWereRestarted() throws Exception {
    startAll();
    three.close();
    three.loseDirectory();
    restartPeersOfThree();

    three.start();

    assertThat(three.awaitFailure())
        .contains("permanently rejects this node: node 3 has a different data directory")
        .contains("start it with its own latest directory");
    assertThat(three.node().details().awaited()).isNotEmpty();
    one.write("without the third");
    three.close();
    three.start();
    assertThat(three.awaitFailure()).contains("has a different data directory");
  }

  @Test
  void aLostDirectoryGivesNobodyAMajority() throws Exception {
    startAll();
    three.close();
    three.loseDirectory();
    two.close();

    three.start();

    assertThat(three.awaitFailure()).contains("a different data directory");
    assertThat(OperationResult.of(one.node().propose("alone", Duration.ofSeconds(1))).isDone())
        .isFalse();
  }

  /**
   * Nodes 2 and 3 have acknowledged a command that node 1 has missed. If 1 could start with a new
   * node 4 in place of 3, the two would be a majority that never saw it.
   */
  @Test
  void aLostMemberCannotBeReplacedByAnotherInTheMemberList() throws Exception {
    sites.forEach(Site::neverUpgrade); // later epochs take their members from the log
    startAll();
    one.close();
    two.write("without the first");
    two.close();
    three.close();
    Members others = Members.parse("1=127.0.0.1:1,2=127.0.0.1:2,4=127.0.0.1:4");

    for (Site survivor : List.of(one, two)) {
      assertThatThrownBy(survivor.with(others)::start)
          .isInstanceOf(IOException.class)
          .hasMessageContaining("records the members [1, 2, 3]")
          .hasMessageContaining("started with the members [1, 2, 4]");
    }

    one.start();
    two.start();
    one.write("without the third");
    assertThat(one.applied()).contains("without the first");
  }

  /** With certificates that name hosts, only that list lets node 3 talk to nodes 4 and 5. */
  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void aMemberThatMissedEveryChangeReturnsWithTheMembersThatWereAdded(boolean hasSeenACommand)
      throws Exception {
    sites.forEach(Site::neverUpgrade);
    for (Site site : sites) {
      site.start();
    }
    sites.forEach(site -> site.node().whenReady().join());
    if (hasSeenACommand) { // otherwise it has no history to compare with that of a new member
      three.write("early");
    }
    three.close();
    one.write("together");
    String added = "4=localhost:4,5=localhost:5";
    Members all = Members.parse(members + "," + added);
    for (int id = 4; id <= 5; id++) {
      Site joining = new Site(world, all, id, parent.resolve("added-" + id));
      sites.add(joining);
      joining.start(PaxosNode.Builder::joins);
    }
    one.node()
        .changeMembers(to -> to.replace(1, 4, addressOf(4, all)).replace(2, 5, addressOf(5, all)))
        .get();
    one.close();
    two.close();
    Site returning = three.with(Members.parse("3=" + addressOf(3, all) + "," + added));
    sites.add(returning);

    returning.start();

    returning.write("back");
    assertThat(returning.applied()).contains("together", "back");
  }

  @Test
  void aListOfLaterMembersDoesNotMakeThemVoters() throws Exception {
    sites.forEach(Site::neverUpgrade);
    startAll();
    sites.forEach(Site::close);
    Site returning = three.with(Members.parse("3=" + addressOf(3, members) + ",4=127.0.0.1:1"));
    sites.add(returning);

    returning.start();

    assertThat(returning.node().details().members().membership().voters()).isEqualTo(members.ids());
  }

  @Test
  void aFirstMemberThatHasMetNobodyRefusesAListOfLaterMembers() throws Exception {
    three.start().close();
    Site mistaken = three.with(Members.parse("3=" + addressOf(3, members) + ",4=127.0.0.1:1"));
    sites.add(mistaken);

    assertThatThrownBy(mistaken::start)
        .isInstanceOf(IOException.class)
        .hasMessageContaining("records the members [1, 2, 3]");
  }

  private static String addressOf(int id, Members members) {
    return members.get(NodeId.of(id)).orElseThrow().address();
  }

  @Test
  void aMemberMayGetAnotherAddress() throws Exception {
    startAll();
    sites.forEach(Site::close);
    Members moved = Members.parse("1=elsewhere:1,2=elsewhere:2,3=elsewhere:3");

    Site first = one.with(moved);
    Site second = two.with(moved);
    sites.addAll(List.of(first, second));
    first.start();
    second.start();

    first.write("from elsewhere");
  }

  @Test
  void anOldBackupIsRefusedAlsoAfterAllPeersWereRestarted() throws Exception {
    startAll();
    three.close();
    three.copyTo(parent.resolve("backup"));
    three.start();
    three.write("later");
    three.close();
    three.start();
    three.write("later still");
    // A write needs only the leader, but both peers are to know this boot.
    world.driver().await(() -> !three.node().details().connected().containsValue(false));
    three.close();
    restartPeersOfThree();

    Site restored = site(3, "backup").start();

    assertThat(restored.awaitFailure())
        .contains("older copy of its data directory (boot 2)", "(boot 3)");
    three.start();
    three.write("the right one is taken back");
  }

  /** The peers are down for so long that the backup counts more boots than they have noted. */
  @Test
  void anOldBackupThatWasOpenedAgainAndAgainIsRefused() throws Exception {
    startAll();
    three.close();
    three.copyTo(parent.resolve("backup"));
    three.start();
    three.write("later");
    three.close();
    one.close();
    two.close();
    Site restored = site(3, "backup");
    for (int lonely = 0; lonely < 3; lonely++) {
      restored.start().close();
    }
    one.start();
    two.start();

    restored.start();

    assertThat(restored.awaitFailure())
        .contains("diverged after boot 1 or earlier: its boot 2 belongs to another process")
        .contains("start it with its own latest directory");
    assertThat(restored.applied()).doesNotContain("later");
    restored.close();
    three.start();
    three.write("the right one is taken back");
  }

  /** It shows the next boot count, as a restart does, and lacks what was acknowledged since. */
  @Test
  void aCopyThatWasMadeWhileTheNodeRanIsRefused() throws Exception {
    startAll();
    three.copyTo(parent.resolve("copy"));
    for (Site peer : List.of(one, two)) {
      for (int notes = 0; notes < 3; notes++) { // the first may be from before the copy
        byte[] before = peer.peersFile();
        while (Arrays.equals(before, peer.peersFile())) {
          three.write("later");
          world.driver().advance(Duration.ofMillis(100));
        }
      }
    }
    three.close();
    restartPeersOfThree();

    Site copied = site(3, "copy").start();

    assertThat(copied.awaitFailure()).contains("an older copy, made while the node was running");
    three.start();
    three.write("the right one is taken back");
  }

  /**
   * Rule L13. Node 2 is started with a copy of its directory while node 1, which knows better, is
   * down. So nodes 2 and 3 choose other commands where 1 and 2 had acknowledged some. They go on
   * for so long that only the commands themselves show it when node 1 comes back.
   */
  @Test
  void aNodeStopsBeforeItLearnsFromAPeerWithAnotherHistory() throws Exception {
    startAll();
    three.close(); // first, or it may see node 2 get further than the copy, and refuse that
    two.copyTo(parent.resolve("copy"));
    writeMany(one, "acknowledged", 10);
    one.close();
    two.close();
    Site copied = site(2, "copy").start();
    three.start();
    writeMany(three, "in the other history", 50);
    three.close();
    copied.close();
    copied.start();
    three.start(); // whichever leads now begins above all that node 1 knows
    three.write("in the other history");

    one.start();

    assertThat(one.awaitFailure()).contains("different histories", "keep their directories");
    assertThat(one.applied()).contains("acknowledged").doesNotContain("in the other history");
    copied.close();
  }

  private static void writeMany(Site site, String command, int times) {
    for (int i = 0; i < times; i++) {
      site.write(command);
    }
  }

  @Test
  void aCopyOfADirectoryIsRefused() throws Exception {
    startAll();
    three.close();
    three.copyTo(parent.resolve("copy"));
    three.start();
    three.write("on the original");
    three.close();
    restartPeersOfThree();

    Site copied = site(3, "copy").start();

    assertThat(copied.awaitFailure()).contains("a copy of its data directory", "boot 2");
    three.start();
    three.write("the right one is taken back");
  }
}
