package io.github.multipaxos.testkit.scenario;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

class FreeRunTest {

  private final FreeRun run = new FreeRun();

  private List<String> pass(int ticks) {
    List<String> output = new ArrayList<>();
    for (int i = 0; i < ticks; i++) {
      output.addAll(run.tick());
    }
    return output;
  }

  private List<Integer> withRole(String role) {
    return run.view().nodes().stream()
        .filter(node -> node.role().equals(role))
        .map(ClusterView.Node::id)
        .toList();
  }

  private int awaitLeader() {
    pass(150);
    assertThat(withRole("leader")).hasSize(1);
    return withRole("leader").get(0);
  }

  private int ticksLeft(int id) {
    return run.timers().stream().filter(it -> it.id() == id).findFirst().orElseThrow().ticksLeft();
  }

  private void assertAsksWhenItsTimerEnds(int id) {
    String asks = id + "     asks for pre-votes";
    assertThat(pass(ticksLeft(id) - 1)).noneMatch(line -> line.startsWith(asks));
    assertThat(run.tick()).anyMatch(line -> line.startsWith(asks));
  }

  @Test
  void replacesACrashedLeaderByItself() {
    int first = awaitLeader();

    run.perform("crash " + first);
    int second = awaitLeader();
    run.perform("propose " + second + " x=red");

    assertThat(pass(20)).filteredOn(line -> line.matches("\\d +chosen .*x=red.*")).hasSize(4);
    assertThat(run.timers()).extracting(FreeRun.Timer::id).hasSize(3).doesNotContain(first, second);
  }

  @Test
  void showsTheTimerAtWhoseEndANodeAsksForPreVotes() {
    run.perform("cut 1 2,3,4,5");

    for (int attempt = 0; attempt < 4; attempt++) { // the later ones back off
      assertAsksWhenItsTimerEnds(1);
      while (withRole("candidate").contains(1)) {
        run.tick();
      }
    }
  }

  @Test
  void showsTheLongerTimerOfANodeThatIsFarBehind() {
    run.perform("crash 1");
    int leader = awaitLeader();
    for (int i = 0; i < 20; i++) {
      run.perform("propose " + leader + " x=" + i);
      pass(10);
    }

    run.perform("restart 1");
    for (int i = 0; i < 20 && run.view().nodes().get(0).leader().equals("0.0"); i++) {
      run.tick();
    }
    run.perform("cut 1 2,3,4,5");

    assertThat(ticksLeft(1)).isGreaterThan(60);
    assertAsksWhenItsTimerEnds(1);
  }

  @Test
  void keepsAMessageInFlightForItsTicksUnlessItsLinkIsCut() {
    int leader = awaitLeader();
    List<Integer> followers = withRole("follower");

    run.perform("propose " + leader + " x=red");
    run.perform("cut " + leader + " " + followers.get(0));
    FreeRun.Flight last = run.flights().get(run.flights().size() - 1);
    String votes = followers.get(3) + " +persist +vote .*x=red.*";

    assertThat(run.view().messages())
        .filteredOn(message -> message.kind().equals("Accept"))
        .extracting(ClusterView.PacketView::to)
        .isEqualTo(followers.subList(1, 4));
    assertThat(last.age()).isZero();
    assertThat(pass(last.ticks() - 1)).noneMatch(line -> line.matches(votes));
    assertThat(run.tick()).anyMatch(line -> line.matches(votes));
  }

  @Test
  @Tag("full")
  void keepsItsLogsShortThroughFaults() {
    Random random = new Random(1);

    for (int step = 0; step < 200; step++) {
      int id = 1 + random.nextInt(5);
      int choice = random.nextInt(20);
      if (withRole("down").contains(id)) {
        run.perform("restart " + id);
      } else if (choice < 2) {
        run.perform("crash " + id);
      } else if (choice < 5) {
        run.perform("cut " + id + " " + (1 + (id + random.nextInt(4)) % 5));
      } else {
        run.perform(choice == 5 ? "heal" : "propose " + id + " x=" + step + " within 240");
      }
      pass(10);

      assertThat(run.flights()).hasSizeLessThan(100);
      assertThat(run.view().nodes())
          .allMatch(node -> node.entries().size() < 3 * FreeRun.SNAPSHOT_SLOTS);
    }
    run.perform("heal");
    withRole("down").forEach(id -> run.perform("restart " + id));
    int leader = awaitLeader();
    long chosen = run.view().nodes().get(leader - 1).chosenThrough();

    assertThat(chosen).isGreaterThan(6L * FreeRun.SNAPSHOT_SLOTS);
    assertThat(run.view().nodes()).allMatch(node -> node.chosenThrough() == chosen);
  }
}
