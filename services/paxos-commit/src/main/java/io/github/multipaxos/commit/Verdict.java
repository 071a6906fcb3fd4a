package io.github.multipaxos.commit;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The recorded decision of a transaction, and what is known of its branches. Its text is one line,
 * such as {@code 1 commit 1798299583000 orders:5f0c1e7a92b4:P stock:77d01c3be856:D}. A change of
 * state keeps its length, so it also succeeds when the store is full.
 */
record Verdict(boolean isCommit, long sinceMillis, List<Part> parts) {

  private static final Pattern HEAD = Pattern.compile("1 (commit|abort) ([0-9]{1,18})((?: .+)?)");
  private static final Pattern PART = Pattern.compile("([^:]+):([0-9a-f]{12}):(.)");

  enum State {
    PREPARED('P', ""),
    /** A resolver may have committed it, so its coordinator need not wonder where it went. */
    RESOLVING('R', ""),
    DONE('D', ""),
    HEURISTIC_COMMIT('C', "committed on its own"),
    HEURISTIC_ROLLBACK('A', "rolled back on its own"),
    HEURISTIC_MIX('M', "committed a part and rolled back the rest"),
    HEURISTIC_HAZARD('H', "may have ended the branch on its own");

    private final char letter;
    private final String damage;

    State(char letter, String damage) {
      this.letter = letter;
      this.damage = damage;
    }

    boolean isHeuristic() {
      return !damage.isEmpty();
    }

    boolean isPending() {
      return this == PREPARED || this == RESOLVING;
    }

    String damage() {
      return damage;
    }
  }

  /**
   * A branch.
   *
   * @param identity of the database in which it was prepared: see {@link Link#identity}
   */
  record Part(String resource, String identity, State state) {}

  /** Returns empty for the text of a newer release, which must be left alone. */
  static Optional<Verdict> parse(String text) {
    Matcher head = HEAD.matcher(text);
    if (!head.matches()) {
      return Optional.empty();
    }
    List<Part> parts = new ArrayList<>();
    for (String word :
        head.group(3).isEmpty() ? new String[0] : head.group(3).substring(1).split(" ", -1)) {
      Matcher part = PART.matcher(word);
      Optional<State> state =
          Arrays.stream(State.values())
              .filter(it -> part.matches() && it.letter == part.group(3).charAt(0))
              .findFirst();
      if (state.isEmpty()) {
        return Optional.empty();
      }
      parts.add(new Part(part.group(1), part.group(2), state.get()));
    }
    return Optional.of(
        new Verdict(head.group(1).equals("commit"), Long.parseLong(head.group(2)), parts));
  }

  static Verdict now(boolean isCommit, List<Part> parts) {
    return new Verdict(isCommit, System.currentTimeMillis(), parts);
  }

  String text() {
    StringBuilder text = new StringBuilder(isCommit ? "1 commit " : "1 abort ").append(sinceMillis);
    for (Part part : parts) {
      text.append(' ').append(part.resource()).append(':').append(part.identity());
      text.append(':').append(part.state().letter);
    }
    return text.toString();
  }

  /** Returns a copy in which a branch has moved on. A state never moves back. */
  Verdict with(Part news) {
    List<Part> changed = new ArrayList<>(parts);
    for (int i = 0; i < changed.size(); i++) {
      Part old = changed.get(i);
      if (old.resource().equals(news.resource())) {
        if (!old.state().isHeuristic() && old.state().compareTo(news.state()) < 0) {
          changed.set(i, new Part(old.resource(), old.identity(), news.state()));
        }
        return new Verdict(isCommit, sinceMillis, changed);
      }
    }
    changed.add(news);
    return new Verdict(isCommit, sinceMillis, changed);
  }

  boolean has(String resource, Predicate<State> state) {
    return parts.stream().anyMatch(it -> it.resource().equals(resource) && state.test(it.state()));
  }

  boolean isHeuristic() {
    return parts.stream().anyMatch(it -> it.state().isHeuristic());
  }

  /** Returns whether only the lock of its coordinator may still need it. */
  boolean isFinished() {
    return isCommit ? parts.stream().allMatch(it -> it.state() == State.DONE) : !isHeuristic();
  }
}
