package io.github.multipaxos.testkit.exhaustive;

import io.github.multipaxos.message.Message;
import io.github.multipaxos.model.NodeId;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** Assigns numbers to all messages that were ever sent, and to sets of them. */
final class SentMessages {

  private final List<SentMessage> messages = new ArrayList<>();
  private final Map<SentMessage, Integer> messageNumbers = new HashMap<>();
  private final List<int[]> sets = new ArrayList<>();
  private final Map<MessageSet, Integer> setNumbers = new HashMap<>();

  /** A message with its sender and its receiver. */
  record SentMessage(NodeId from, NodeId to, Message message) {}

  private record MessageSet(int[] messages) {
    @Override
    public boolean equals(Object other) {
      return other instanceof MessageSet that && Arrays.equals(messages, that.messages);
    }

    @Override
    public int hashCode() {
      return Arrays.hashCode(messages);
    }
  }

  SentMessages() {
    sets.add(new int[0]);
    setNumbers.put(new MessageSet(new int[0]), 0);
  }

  int numberOf(SentMessage message) {
    Integer known = messageNumbers.putIfAbsent(message, messages.size());
    if (known == null) {
      messages.add(message);
      return messages.size() - 1;
    }
    return known;
  }

  SentMessage get(int number) {
    return messages.get(number);
  }

  /**
   * Returns the numbers of the messages in a set, in ascending order. The array must not be
   * changed.
   */
  int[] set(int number) {
    return sets.get(number);
  }

  /** Returns the number of the set that also contains this message. */
  int with(int set, int message) {
    int[] before = sets.get(set);
    int at = Arrays.binarySearch(before, message);
    if (at >= 0) {
      return set;
    }
    int[] after = new int[before.length + 1];
    int place = -at - 1;
    System.arraycopy(before, 0, after, 0, place);
    after[place] = message;
    System.arraycopy(before, place, after, place + 1, before.length - place);
    Integer known = setNumbers.putIfAbsent(new MessageSet(after), sets.size());
    if (known == null) {
      sets.add(after);
      return sets.size() - 1;
    }
    return known;
  }
}
