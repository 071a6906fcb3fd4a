package io.github.multipaxos.client.logic;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.multipaxos.client.PaxosClient;
import io.github.multipaxos.session.SessionCommand;
import io.github.multipaxos.session.SessionReply;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/** A command is a string, or of the other class, a number. */
class CommandKindsTest extends WithFakeLink {

  @SuppressWarnings("unchecked") // the link never looks into a command
  private void add(int count, Object command) {
    var any = (PaxosClient<Object, ?, ?>) (PaxosClient<?, ?, ?>) client;
    for (int i = 0; i < count; i++) {
      var _ = any.exec(command);
    }
  }

  /** Answers everything, and returns how many commands were in flight in each round. */
  private List<Integer> rounds() {
    List<Integer> sizes = new ArrayList<>();
    for (var sent = link.pending(SessionCommand.Exec.class);
        !sent.isEmpty();
        sent = link.pending(SessionCommand.Exec.class)) {
      sizes.add(sent.size());
      sent.forEach(it -> it.reply(new SessionReply.Applied<>("done")));
    }
    return sizes;
  }

  @Test
  void letsNoClassUseTheWindowThatAnotherHasWidened() {
    link.window = 192;
    open();
    add(1000, "cheap");
    assertThat(rounds()).anyMatch(size -> size > 100);

    add(500, 7);

    assertThat(rounds()).startsWith(WINDOW, 2 * WINDOW, 4 * WINDOW).anyMatch(size -> size > 100);
  }

  @Test
  void forgetsWhatAClassHasEarnedLongAgo() {
    link.window = 192;
    open();
    add(500, 7);
    add(4096, "cheap");
    assertThat(rounds()).anyMatch(size -> size > 100);

    add(500, 7);

    assertThat(rounds()).startsWith(WINDOW);
  }
}
