package io.github.multipaxos.protocol;

import io.github.multipaxos.message.Message;
import io.github.multipaxos.model.NodeId;
import io.github.multipaxos.protocol.step.Effects;
import io.github.multipaxos.protocol.step.Event;
import io.github.multipaxos.protocol.step.StorageTask;

/**
 * Carries out individual effects on the disk, the network, the state machine and the clients of a
 * node. An {@link EffectDispatcher} decides on their order.
 *
 * <p>Only {@link #append} may block on disk I/O. The methods that a {@link LogWrite} calls run on a
 * thread of the log, possibly while the dispatcher calls others: {@link #onDurable}, {@link #send},
 * {@link #flush}, {@link #receive}, {@link #readVotes} and {@link #perform}.
 */
public interface EffectHandler {

  /**
   * Sends a message to another node. The message may be lost, and may be buffered until {@link
   * #flush}.
   */
  void send(NodeId to, Message message);

  /** Sends any buffered messages. Called after each batch of {@link #send} calls. */
  default void flush() {}

  /**
   * Queues a message that this node has addressed to itself, such as a promise, as input for a
   * later step of the protocol core. Called once the records on which the message depends are
   * durable.
   */
  void receive(Event.Received vow);

  /**
   * Appends the records of {@code write} to the log, and calls {@link LogWrite#run} once they and
   * all earlier records are durable. The calls to {@code LogWrite.run} happen one at a time, in the
   * order of the appends. Even if {@code write} has no records, {@code LogWrite.run} is called only
   * when all earlier records are durable. {@code LogWrite.run} may run before this method returns.
   */
  void append(LogWrite write);

  /**
   * Called when the records of a write are durable, before anything is done that depends on them.
   * From now on, decrees may be read from the log up to {@link LogWrite#chosenThrough} (rule D4).
   */
  void onDurable(LogWrite write);

  /**
   * Starts a storage task, such as sending a part of a snapshot or compacting the log. Tasks must
   * begin in the order of the calls.
   */
  void perform(StorageTask task);

  /**
   * Applies the chosen decrees, and runs the reads that were waiting for them. If a {@link
   * StorageTask.Resume} has requested a replay of slots from the log, their decrees are applied
   * too, all in slot order.
   */
  void apply(Effects effects);

  /**
   * Fails the proposals that were rejected or whose outcome is unknown, and the reads that timed
   * out.
   */
  void reportFailures(Effects effects);

  /**
   * Reads the requested decrees from the log, as many as fit in a message, and sends them to the
   * peer. Never reads past the last slot that is both committed and durable locally.
   */
  void readBack(Effects.ReadBack request);

  /**
   * Reads votes from the log and returns them to the protocol core as an {@link Event.VotesRead}.
   */
  void readVotes(Effects.VoteRead request);
}
