package io.github.multipaxos.protocol;

import io.github.multipaxos.message.Message;
import io.github.multipaxos.message.Message.Accept;
import io.github.multipaxos.message.Message.Chosen;
import io.github.multipaxos.message.Message.Heartbeat;
import io.github.multipaxos.model.CommandRun;
import io.github.multipaxos.model.Decree;
import io.github.multipaxos.model.Decree.CommandBatch;
import io.github.multipaxos.model.NodeId;
import io.github.multipaxos.protocol.step.Effects;
import io.github.multipaxos.protocol.step.Envelope;
import java.util.ArrayList;
import java.util.List;

/**
 * Delays commit index announcements that no follower urgently needs. These announcements are {@code
 * Chosen} messages, also called watermarks. If another proposal follows soon, the commit index is
 * piggybacked on its {@code Accept}. Otherwise the announcement is sent when the host finds the
 * node idle, and at the next tick at the latest. When commands arrive one at a time, this saves one
 * message to each peer per command.
 *
 * <p>Delaying or dropping an announcement is safe, because the protocol tolerates the loss of any
 * message.
 */
final class DeferredWatermarks {

  private final NodeId self;
  private List<Envelope<Message>> deferred = List.of();
  private long deferredTick;

  DeferredWatermarks(NodeId self) {
    this.self = self;
  }

  /**
   * Returns the messages to send now. Starts from the messages in {@code effects}, holds back the
   * commit index announcements that can wait, and adds earlier announcements that are now due.
   */
  List<Envelope<Message>> filter(Effects effects, long tick) {
    List<Envelope<Message>> messages = effects.messages();
    if (areAllWatermarks(messages) && !isAwaited(effects.chosen())) {
      deferredTick = deferred.isEmpty() ? tick : deferredTick;
      deferred = messages; // replaces an older watermark
      messages = List.of();
    }
    boolean isDue = !messages.isEmpty() || tick > deferredTick;
    return isDue && !deferred.isEmpty() ? release(messages) : messages;
  }

  boolean isEmpty() {
    return deferred.isEmpty();
  }

  /** Removes and returns the announcements that were held back. */
  List<Envelope<Message>> takeAll() {
    return release(List.of());
  }

  private static boolean areAllWatermarks(List<Envelope<Message>> messages) {
    for (Envelope<Message> envelope : messages) {
      if (!(envelope.message() instanceof Chosen)) {
        return false;
      }
    }
    return !messages.isEmpty();
  }

  /**
   * Returns whether a follower needs the new commit index at once: to respond to one of its
   * clients, or to learn that a no-op or a configuration change is committed.
   */
  private boolean isAwaited(List<Effects.ChosenDecree> chosen) {
    for (Effects.ChosenDecree one : chosen) {
      if (!isOwn(one.decree())) {
        return true;
      }
    }
    return chosen.isEmpty();
  }

  private boolean isOwn(Decree decree) {
    if (!(decree instanceof CommandBatch batch)) {
      return false;
    }
    for (CommandRun run : batch.commandList().runs()) {
      if (!run.origin().equals(self)) {
        return false;
      }
    }
    return true;
  }

  /**
   * Returns {@code messages} plus the deferred commit index announcements. Drops an announcement if
   * another message to the same peer already carries the commit index.
   */
  private List<Envelope<Message>> release(List<Envelope<Message>> messages) {
    List<Envelope<Message>> all = new ArrayList<>(deferred.size() + messages.size());
    for (Envelope<Message> announcement : deferred) {
      if (!carriesWatermark(announcement.to(), messages)) {
        all.add(announcement);
      }
    }
    deferred = List.of();
    if (all.isEmpty()) {
      return messages;
    }
    all.addAll(messages);
    return all;
  }

  private static boolean carriesWatermark(NodeId peer, List<Envelope<Message>> messages) {
    for (Envelope<Message> envelope : messages) {
      Message message = envelope.message();
      if (envelope.to().equals(peer)
          && (message instanceof Accept
              || message instanceof Heartbeat
              || message instanceof Chosen)) {
        return true;
      }
    }
    return false;
  }
}
