package io.github.multipaxos.node.observe;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.multipaxos.NodeEvent;
import io.github.multipaxos.model.Ballot;
import io.github.multipaxos.model.NodeId;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Optional;
import java.util.Queue;
import org.junit.jupiter.api.Test;
import org.slf4j.event.EventRecordingLogger;
import org.slf4j.event.SubstituteLoggingEvent;
import org.slf4j.helpers.MessageFormatter;
import org.slf4j.helpers.SubstituteLogger;

class ReadinessLogTest {

  private final Queue<SubstituteLoggingEvent> events = new ArrayDeque<>();
  private boolean isReady;
  private Runnable whileAsked = () -> {};
  private final ReadinessLog log =
      new ReadinessLog(
          new EventRecordingLogger(new SubstituteLogger("test", events, false), events),
          NodeId.of(1),
          () -> {
            whileAsked.run();
            return isReady;
          });

  private List<String> lines() {
    return events.stream()
        .map(it -> MessageFormatter.basicArrayFormat(it.getMessage(), it.getArgumentArray()))
        .toList();
  }

  private static NodeEvent leads(int node) {
    return new NodeEvent.LeaderChanged(
        Optional.of(NodeId.of(node)), new Ballot(1, NodeId.of(node)));
  }

  @Test
  void namesEachLeader() {
    log.observe(leads(2));
    log.observe(new NodeEvent.LeaderChanged(Optional.empty(), Ballot.NONE));
    log.observe(leads(1));
    log.observe(new NodeEvent.LeaderChanged(Optional.empty(), Ballot.NONE));

    assertThat(lines())
        .containsExactly("node 2 leads", "no longer follows node 2", "this node (1) leads");
  }

  @Test
  void doesNotCallANodeReadyThatStopsWhileItIsAsked() {
    whileAsked = log::onStopping;
    isReady = true;

    log.check();

    assertThat(lines()).isEmpty();
  }

  @Test
  void saysOnceThatTheNodeIsReady() {
    log.check();
    assertThat(lines()).isEmpty();

    isReady = true;
    log.check();
    log.check();

    assertThat(lines()).containsExactly("this node (1) is ready");
  }
}
