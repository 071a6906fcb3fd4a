package io.github.multipaxos.protocol;

import static io.github.multipaxos.protocol.Samples.NODE_1;
import static io.github.multipaxos.protocol.Samples.NODE_2;
import static io.github.multipaxos.protocol.Samples.NOOP;
import static io.github.multipaxos.protocol.Samples.ballot;
import static io.github.multipaxos.protocol.Samples.batch;
import static io.github.multipaxos.protocol.Samples.command;
import static org.assertj.core.api.Assertions.assertThat;

import io.github.multipaxos.message.Message;
import io.github.multipaxos.message.Message.Accept;
import io.github.multipaxos.message.Message.Accepted;
import io.github.multipaxos.message.Message.Chosen;
import io.github.multipaxos.message.Message.Nack;
import io.github.multipaxos.message.Message.Prepare;
import io.github.multipaxos.message.Message.Vow;
import io.github.multipaxos.message.SnapshotRequest;
import io.github.multipaxos.model.NodeId;
import io.github.multipaxos.model.SnapshotId;
import io.github.multipaxos.protocol.slots.RecoveredState;
import io.github.multipaxos.protocol.step.Effects;
import io.github.multipaxos.protocol.step.Effects.ReadBack;
import io.github.multipaxos.protocol.step.Effects.VoteRead;
import io.github.multipaxos.protocol.step.Envelope;
import io.github.multipaxos.protocol.step.Event;
import io.github.multipaxos.protocol.step.StorageTask;
import io.github.multipaxos.record.LogRecord;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Tests the order in which effects are carried out. */
class EffectDispatcherTest {

  private static final Accepted VOW = new Accepted(ballot(4, 2), 10);
  private static final List<LogRecord> RECORDS = List.of(new LogRecord.Promised(ballot(4, 2)));

  /** The state of a node whose log ends at slot 9, and which holds no votes in memory. */
  private final RecoveredState recovered = new RecoveredState(0);

  private final List<String> done = new ArrayList<>();
  private final Deque<LogWrite> writes = new ArrayDeque<>();
  private final ProtocolCore core;
  private final EffectDispatcher dispatcher;

  EffectDispatcherTest() {
    recovered.add(new LogRecord.Promised(ballot(4, 2)));
    recovered.add(new LogRecord.ChosenThrough(9));
    core = new ProtocolCore(Samples.config(1, 3), recovered);
    dispatcher = new EffectDispatcher(NODE_1, core, recovered, new Names());
  }

  /** Notes the name of each effect. */
  private final class Names implements EffectHandler {
    @Override
    public void send(NodeId to, Message message) {
      done.add("send " + message.getClass().getSimpleName());
    }

    @Override
    public void flush() {
      done.add("flush");
    }

    @Override
    public void receive(Event.Received vow) {
      done.add("receive " + vow.message().getClass().getSimpleName());
    }

    @Override
    public void append(LogWrite write) {
      done.add("append " + write.records().size());
      writes.add(write);
    }

    @Override
    public void onDurable(LogWrite write) {
      done.add("durable, readable through " + write.chosenThrough());
    }

    @Override
    public void perform(StorageTask task) {
      done.add(task.getClass().getSimpleName());
    }

    @Override
    public void apply(Effects effects) {
      done.add("apply");
    }

    @Override
    public void reportFailures(Effects effects) {
      done.add("stabilize");
    }

    @Override
    public void readBack(ReadBack request) {
      done.add("read back");
    }

    @Override
    public void readVotes(VoteRead request) {
      done.add("read votes");
    }
  }

  /** Returns effects of each kind, with a vow to the given node. */
  private static Effects everything(NodeId to) {
    return new Effects(
        List.of(new Envelope<>(NODE_2, new Nack(ballot(1, 2), ballot(4, 2)))),
        RECORDS,
        List.of(new Envelope<>(to, VOW)),
        List.of(new Effects.ChosenDecree(12, NOOP)),
        List.of(),
        List.of(),
        List.of(),
        List.of(),
        List.of(new ReadBack(NODE_2, 1, 2, 9, 1)),
        List.of(new VoteRead(NODE_2, new Prepare(ballot(4, 2), 10), 10, 10, 100)),
        List.of(
            new StorageTask.Install(new SnapshotId(10, 100, 0)),
            new StorageTask.Compact(5),
            new StorageTask.Resume(11, 11)),
        List.of());
  }

  private static Effects effects(
      List<Envelope<Message>> messages,
      List<Envelope<Vow>> vows,
      List<Effects.ChosenDecree> chosen) {
    return new Effects(
        messages, List.of(), vows, chosen, List.of(), List.of(), List.of(), List.of(), List.of(),
        List.of(), List.of(), List.of());
  }

  private void step(Event... events) {
    dispatcher.dispatch(core.step(List.of(events)), 0);
  }

  private void sync() {
    done.clear();
    writes.remove().run();
  }

  /** Rules D1, L7, L8 and A9. */
  @Test
  void writesEarlyIfAPeerWaits() {
    dispatcher.dispatch(everything(NODE_2), 0);

    assertThat(done)
        .containsExactly(
            "send Nack",
            "flush",
            "append 1",
            "Install",
            "Resume",
            "apply",
            "stabilize",
            "read back");

    sync();

    assertThat(done)
        .containsExactly(
            "durable, readable through 9", "send Accepted", "flush", "read votes", "Compact");
  }

  /** The write may wait for the disk, and the clients of this node should not. */
  @Test
  void writesLastIfNoPeerWaits() {
    dispatcher.dispatch(everything(NODE_1), 0);

    assertThat(done)
        .containsExactly(
            "send Nack",
            "flush",
            "Install",
            "Resume",
            "apply",
            "stabilize",
            "read back",
            "append 1");

    sync();

    assertThat(done)
        .containsExactly(
            "durable, readable through 9", "receive Accepted", "read votes", "Compact");
  }

  @Test
  void writesNothingIfNothingWaits() {
    dispatcher.dispatch(effects(List.of(), List.of(), List.of()), 0);

    assertThat(writes).isEmpty();
  }

  /** Rule A7: an earlier record may be what the vow asserts. */
  @Test
  void holdsAVowWithoutRecordsUntilEarlierRecordsAreDurable() {
    dispatcher.dispatch(effects(List.of(), List.of(new Envelope<>(NODE_2, VOW)), List.of()), 0);

    assertThat(done).contains("append 0").doesNotContain("send Accepted");
  }

  /** Rule D4. */
  @Test
  void allowsToReadADecreeOnlyWhenTheStepThatLearntItIsDurable() {
    step(new Event.Received(NODE_2, new Accept(ballot(5, 2), 10, NOOP, 9)));
    sync();
    assertThat(done).contains("durable, readable through 9");

    step(new Event.Received(NODE_2, new Chosen(ballot(5, 2), 10)));
    assertThat(done).contains("Resume", "append 0");
    sync();

    assertThat(done).containsExactly("durable, readable through 10");
  }

  /**
   * Rule L8. Otherwise a power failure could leave a log with neither the old nor the new promise.
   */
  @Test
  void compactsTheLogOnlyWhenItsReplacementIsDurable() {
    step(new Event.SnapshotTaken(9, 5));
    assertThat(writes.element().records()).contains(new LogRecord.Compacted(5));
    assertThat(done).doesNotContain("Compact");

    sync();

    assertThat(done).contains("Compact");
  }

  @Test
  void startsTasksThatNeedNoRecordsAtOnce() {
    step(new Event.Received(NODE_2, new SnapshotRequest(5, 7)), new Event.SnapshotTaken(9, 5));

    assertThat(done).contains("SendPart").doesNotContain("Compact");
  }

  /**
   * Rule A9. The log returns durable records only, so before the sync it could return an older
   * vote.
   */
  @Test
  void readsVotesBackOnlyWhenTheyAreDurable() {
    step(new Event.Received(NODE_2, new Accept(ballot(5, 2), 11, NOOP, 9)));
    step(new Event.Received(NODE_2, new Prepare(ballot(6, 2), 11)));

    sync();
    assertThat(done).doesNotContain("read votes");
    sync();

    assertThat(done).contains("read votes");
  }

  @Test
  void delaysAWatermarkForWhichNoNodeWaits() {
    dispatcher.dispatch(ownDecreeIsChosen(), 3);
    assertThat(done).doesNotContain("send Chosen");

    dispatcher.dispatch(effects(List.of(), List.of(), List.of()), 4);

    assertThat(done).contains("send Chosen");
  }

  @Test
  void sendsEveryWatermarkAtOnceInAModelWithoutDelay() {
    EffectDispatcher.withoutDelay(NODE_1, core, recovered, new Names())
        .dispatch(ownDecreeIsChosen(), 3);

    assertThat(done).contains("send Chosen");
  }

  private static Effects ownDecreeIsChosen() {
    return effects(
        List.of(new Envelope<>(NODE_2, new Chosen(ballot(5, 1), 9))),
        List.of(),
        List.of(new Effects.ChosenDecree(9, batch(command(1, 1)))));
  }
}
