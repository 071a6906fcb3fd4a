package io.github.multipaxos.testkit.simulation;

import io.github.multipaxos.message.Decrees;
import io.github.multipaxos.message.Forward;
import io.github.multipaxos.message.Message;
import io.github.multipaxos.message.Message.Accept;
import io.github.multipaxos.message.Message.Promise;
import io.github.multipaxos.message.Relayed;
import io.github.multipaxos.model.CommandList;
import io.github.multipaxos.model.Decree;
import io.github.multipaxos.model.Decree.CommandBatch;
import io.github.multipaxos.model.Vote;
import io.github.multipaxos.record.LogRecord;
import io.github.multipaxos.record.LogRecord.Learnt;
import io.github.multipaxos.record.LogRecord.Voted;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Finds lists that {@linkplain CommandList#staysFlat stay flat} in messages and records, and
 * removes that property, as a log or a transport does that writes command by command.
 */
final class FlatLists {

  private FlatLists() {}

  static boolean areIn(LogRecord record) {
    return (record instanceof Voted voted && areIn(voted.vote().decree()))
        || (record instanceof Learnt learnt && areIn(learnt.decree()));
  }

  static boolean areIn(Message message) {
    if (message instanceof Accept accept) {
      return areIn(accept.decree());
    } else if (message instanceof Forward forward) {
      return forward.commandList().staysFlat();
    } else if (message instanceof Decrees decrees) {
      return decrees.decrees().stream().anyMatch(FlatLists::areIn);
    } else if (message instanceof Promise promise) {
      return promise.votes().values().stream().anyMatch(vote -> areIn(vote.decree()));
    }
    return message instanceof Relayed relayed && areIn(relayed.message());
  }

  private static boolean areIn(Decree decree) {
    return decree instanceof CommandBatch batch && batch.commandList().staysFlat();
  }

  /** Returns an equal record without a list that stays flat. */
  static LogRecord plain(LogRecord record) {
    if (record instanceof Voted voted) {
      return new Voted(voted.slot(), plain(voted.vote()));
    } else if (record instanceof Learnt learnt) {
      return new Learnt(learnt.slot(), plain(learnt.decree()));
    }
    return record;
  }

  /** Returns an equal message without a list that stays flat. */
  static Message plain(Message message) {
    if (message instanceof Accept it) {
      return new Accept(it.ballot(), it.slot(), plain(it.decree()), it.chosenThrough());
    } else if (message instanceof Forward it) {
      return new Forward(it.ballot(), plain(it.commandList()));
    } else if (message instanceof Decrees it) {
      return new Decrees(
          it.firstSlot(),
          it.decrees().stream().map(FlatLists::plain).toList(),
          it.chosenThrough(),
          it.firstRetained(),
          it.prefix());
    } else if (message instanceof Promise promise) {
      return plainPromise(promise);
    } else if (message instanceof Relayed it) {
      return new Relayed(it.from(), it.bootId(), it.to(), it.hops(), plain(it.message()));
    }
    return message;
  }

  private static Promise plainPromise(Promise promise) {
    SortedMap<Long, Vote> votes = new TreeMap<>(promise.votes());
    votes.replaceAll((slot, vote) -> plain(vote));
    return new Promise(
        promise.ballot(),
        promise.firstSlot(),
        promise.throughSlot(),
        promise.chosenThrough(),
        promise.firstRetained(),
        promise.faultyThrough(),
        votes,
        promise.clockMillis());
  }

  private static Vote plain(Vote vote) {
    return new Vote(vote.ballot(), plain(vote.decree()));
  }

  private static Decree plain(Decree decree) {
    return decree instanceof CommandBatch batch
        ? new CommandBatch(batch.clockMillis(), batch.elapsedMillis(), plain(batch.commandList()))
        : decree;
  }

  private static CommandList plain(CommandList commands) {
    return CommandList.join(commands.runs(), false);
  }
}
