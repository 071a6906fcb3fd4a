package io.github.multipaxos.protocol.step;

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
  private Others others = Others.NONE;

  /** The effects that the steps of a command do not have, so that they need one check for all. */
  private record Others(
      List<Long> reads,
      List<Effects.LeasedRead> leasedReads,
      List<Long> failedReads,
      List<Outcome> outcomes,
      List<Effects.ReadBack> readBacks,
      List<Effects.VoteRead> voteReads,
      List<StorageTask> storageTasks,
      List<Notice> notices) {

    static final Others NONE =
        new Others(
            List.of(), List.of(), List.of(), List.of(), List.of(), List.of(), List.of(), List.of());
  }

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
    others().reads.add(read);
  }

  public void ready(Effects.LeasedRead read) {
    others().leasedReads.add(read);
  }

  public void failed(long read) {
    others().failedReads.add(read);
  }

  public void outcome(Outcome outcome) {
    others().outcomes.add(outcome);
  }

  public void readBack(Effects.ReadBack readBack) {
    others().readBacks.add(readBack);
  }

  public void readVotes(Effects.VoteRead read) {
    others().voteReads.add(read);
  }

  public void task(StorageTask task) {
    others().storageTasks.add(task);
  }

  public void notice(Notice notice) {
    others().notices.add(notice);
  }

  @SuppressWarnings("ReferenceEquality") // NONE is the only immutable one
  private Others others() {
    if (others == Others.NONE) {
      others =
          new Others(
              new ArrayList<>(),
              new ArrayList<>(),
              new ArrayList<>(),
              new ArrayList<>(),
              new ArrayList<>(),
              new ArrayList<>(),
              new ArrayList<>(),
              new ArrayList<>());
    }
    return others;
  }

  /** Returns the collected effects, and clears the outbox. */
  public Effects drain() {
    Effects effects =
        new Effects(
            orEmpty(messages),
            orEmpty(records),
            orEmpty(vows),
            orEmpty(chosen),
            others.reads,
            others.leasedReads,
            others.failedReads,
            others.outcomes,
            others.readBacks,
            others.voteReads,
            others.storageTasks,
            others.notices);
    messages = renew(messages);
    records = renew(records);
    vows = renew(vows);
    chosen = renew(chosen);
    others = Others.NONE;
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
