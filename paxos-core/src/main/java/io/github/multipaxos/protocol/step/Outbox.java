package io.github.multipaxos.protocol.step;

import io.github.multipaxos.message.Envelope;
import io.github.multipaxos.message.Message;
import io.github.multipaxos.message.Message.Vow;
import io.github.multipaxos.model.NodeId;
import io.github.multipaxos.record.LogRecord;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Collects the effects of one step. The acceptor, the proposer and the other components write to
 * it, and the protocol core drains it when the step ends.
 */
public final class Outbox {

  private final NodeId self;
  private final Deque<Message> local = new ArrayDeque<>();
  private List<Envelope<Message>> messages = new ArrayList<>();
  private List<LogRecord> records = new ArrayList<>();
  private List<Envelope<Vow>> vows = new ArrayList<>();
  private List<Effects.ChosenDecree> chosen = new ArrayList<>();
  private List<Long> reads = new ArrayList<>();
  private List<Effects.LeasedRead> leasedReads = new ArrayList<>();
  private List<Long> failedReads = new ArrayList<>();
  private List<Outcome> outcomes = new ArrayList<>();
  private List<Effects.ReadBack> readBacks = new ArrayList<>();
  private List<Effects.VoteRead> voteReads = new ArrayList<>();
  private List<StorageTask> storageTasks = new ArrayList<>();
  private List<Notice> notices = new ArrayList<>();

  public Outbox(NodeId self) {
    this.self = self;
  }

  /**
   * Sends a message that need not wait for a disk write. A message to the node itself is delivered
   * within the step.
   */
  public void send(NodeId to, Message message) {
    if (message instanceof Vow) {
      throw new IllegalArgumentException("a vow must wait for the disk: " + message);
    }
    if (to.equals(self)) {
      local.add(message);
    } else {
      messages.add(new Envelope<>(to, message));
    }
  }

  /** Sends a message once all log records appended so far are durable (rule D1). */
  public void vow(NodeId to, Vow vow) {
    vows.add(new Envelope<>(to, vow));
  }

  /**
   * Delivers a message to the node itself within the step, without waiting for the disk. A
   * candidate delivers its own {@link Message.Prepare} this way. Its promise is thus appended to
   * the log in the same step, and becomes durable before the prepare is sent to any peer.
   */
  public void deliverToSelf(Message message) {
    local.add(message);
  }

  /** Removes and returns the next message that the node sent to itself; null if there is none. */
  public @Nullable Message nextLocal() {
    return local.poll();
  }

  public void persist(LogRecord record) {
    records.add(record);
  }

  public boolean persistsAnything() {
    return !records.isEmpty();
  }

  public void chosen(Effects.ChosenDecree decree) {
    chosen.add(decree);
  }

  public void ready(long read) {
    reads.add(read);
  }

  public void ready(Effects.LeasedRead read) {
    leasedReads.add(read);
  }

  public void failed(long read) {
    failedReads.add(read);
  }

  public void outcome(Outcome outcome) {
    outcomes.add(outcome);
  }

  public void readBack(Effects.ReadBack readBack) {
    readBacks.add(readBack);
  }

  public void readVotes(Effects.VoteRead read) {
    voteReads.add(read);
  }

  public void task(StorageTask task) {
    storageTasks.add(task);
  }

  public void notice(Notice notice) {
    notices.add(notice);
  }

  /** Returns the collected effects, and clears the outbox. */
  public Effects drain() {
    Effects effects =
        new Effects(
            orEmpty(messages),
            orEmpty(records),
            orEmpty(vows),
            orEmpty(chosen),
            orEmpty(reads),
            orEmpty(leasedReads),
            orEmpty(failedReads),
            orEmpty(outcomes),
            orEmpty(readBacks),
            orEmpty(voteReads),
            orEmpty(storageTasks),
            orEmpty(notices));
    messages = renew(messages);
    records = renew(records);
    vows = renew(vows);
    chosen = renew(chosen);
    reads = renew(reads);
    leasedReads = renew(leasedReads);
    failedReads = renew(failedReads);
    outcomes = renew(outcomes);
    readBacks = renew(readBacks);
    voteReads = renew(voteReads);
    storageTasks = renew(storageTasks);
    notices = renew(notices);
    return effects;
  }

  /**
   * Returns {@code list} if it has elements, otherwise {@code List.of()}. The outbox can thus reuse
   * its empty lists in the next step, which saves most allocations in a typical step.
   */
  private static <T> List<T> orEmpty(List<T> list) {
    return list.isEmpty() ? List.of() : list;
  }

  private static <T> List<T> renew(List<T> list) {
    return list.isEmpty() ? list : new ArrayList<>();
  }
}
