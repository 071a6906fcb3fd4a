package io.github.multipaxos.testkit.scenario;

import io.github.multipaxos.model.NodeId;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.TreeSet;

/** Parses the words of a directive. Each method removes the words that it reads. */
final class Words {

  private final List<String> words;

  /** Splits the line at white space. */
  Words(String line) {
    this.words = new ArrayList<>(List.of(line.strip().split("\\s+")));
  }

  boolean isEmpty() {
    return words.isEmpty();
  }

  /** Reads the next word. */
  String next(String what) {
    if (words.isEmpty()) {
      throw new UsageException(what + " is missing");
    }
    return words.remove(0);
  }

  /** Reads the next word as a node id. */
  NodeId nextNode() {
    return node(next("a node"));
  }

  /** Reads the next word as a number, or returns the default if there is none. */
  int nextNumber(int otherwise) {
    return words.isEmpty() ? otherwise : (int) number(words.remove(0));
  }

  /** Reads this word, wherever it is. Returns false if it is missing. */
  boolean take(String word) {
    return words.remove(word);
  }

  /** Reads {@code word} and the word after it. Returns the latter. */
  Optional<String> takeAfter(String word) {
    int at = words.indexOf(word);
    if (at < 0) {
      return Optional.empty();
    }
    if (at + 1 == words.size()) {
      throw new UsageException("something is missing after `" + word + "`");
    }
    words.remove(at);
    return Optional.of(words.remove(at));
  }

  /** Reads {@code key=value}, wherever it is, and returns the value. */
  Optional<String> option(String key) {
    for (String word : words) {
      if (word.startsWith(key + "=")) {
        words.remove(word);
        return Optional.of(word.substring(key.length() + 1));
      }
    }
    return Optional.empty();
  }

  /** Reads {@code key=number}, wherever it is, or returns the default if it is missing. */
  long option(String key, long otherwise) {
    return option(key).map(Words::number).orElse(otherwise);
  }

  /** Reads all remaining words. */
  List<String> rest() {
    List<String> rest = List.copyOf(words);
    words.clear();
    return rest;
  }

  /** Fails if there are words left. */
  void end() {
    if (!words.isEmpty()) {
      throw new UsageException("`" + String.join(" ", words) + "` is not understood");
    }
  }

  static long number(String word) {
    try {
      return Long.parseLong(word);
    } catch (NumberFormatException e) {
      throw new UsageException("`" + word + "` is not a number");
    }
  }

  static NodeId node(String word) {
    long number = number(word);
    if (number < 1 || number > Integer.MAX_VALUE) {
      throw new UsageException("`" + word + "` is not a node");
    }
    return NodeId.of((int) number);
  }

  /** Parses a list of node ids such as {@code 1,2,3}. */
  static TreeSet<NodeId> nodes(String word) {
    TreeSet<NodeId> nodes = new TreeSet<>();
    for (String one : word.split(",")) {
      nodes.add(node(one));
    }
    return nodes;
  }
}
