package io.github.multipaxos.cli;

import java.util.Optional;

/**
 * Decodes the words in the answers of a node from which a change of the members takes its progress.
 * Released nodes send only these words and released commands read them, so they are part of the
 * wire format. They select only a line on the terminal.
 */
final class ProgressText {

  private ProgressText() {}

  /** Returns the line of {@code /members} that says what a change waits for. */
  static Optional<String> waitIn(String members) {
    return members.lines().findFirst().filter(message -> message.startsWith("waiting"));
  }

  /** Returns whether the answer of {@code /ready} says that the node has been removed. */
  static boolean saysRemoved(String health) {
    return health.contains("it was removed from the cluster");
  }
}
