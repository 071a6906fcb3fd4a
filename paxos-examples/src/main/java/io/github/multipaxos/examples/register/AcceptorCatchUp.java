package io.github.multipaxos.examples.register;

import java.io.IOException;
import java.util.List;
import java.util.Optional;

/**
 * Decides values while one acceptor is down. The other two are a majority. The restarted acceptor
 * learns the missed values from its peers.
 */
final class AcceptorCatchUp implements Story {

  private static final List<String> KEYS =
      List.of("the bath opens", "the bath closes", "the bath costs");
  private static final List<String> VALUES = List.of("at dawn", "at dusk", "1 obol");

  @Override
  public String title() {
    return "An acceptor is down and catches up after its restart";
  }

  @Override
  public void play(StoryCluster cluster, StoryPrinter printer)
      throws IOException, InterruptedException {
    StoryNode killed = cluster.others(cluster.leader()).get(0);
    printer.say("%s is killed.", killed);
    cluster.kill(killed);
    List<StoryNode> running = cluster.nodes();
    for (int i = 0; i < KEYS.size(); i++) {
      StoryNode node = running.get(i % running.size());
      printer.expect(node, KEYS.get(i), node.decide(KEYS.get(i), VALUES.get(i)), VALUES.get(i));
    }

    long target = cluster.leader().register().details().chosenSlot();
    StoryNode restarted = cluster.start(killed.id());
    printer.say("%s restarts and fetches the missing slots from the others.", restarted);
    StoryTimeout.await(
        restarted + " to learn slot " + target,
        () ->
            Optional.of(restarted.register().details().appliedSlot())
                .filter(slot -> slot >= target));
    for (int i = 0; i < KEYS.size(); i++) {
      printer.expect(restarted, KEYS.get(i), restarted.read(KEYS.get(i)), VALUES.get(i));
    }
  }
}
