package io.github.multipaxos.operations.text;

import io.github.multipaxos.MembershipEdit;
import io.github.multipaxos.model.Member;
import io.github.multipaxos.model.NodeId;
import io.github.multipaxos.text.parse.Values;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Locale;
import java.util.function.Consumer;

/**
 * Parses edits of the members that an operator has typed, such as {@code replace 3 4 host-d:7001
 * votes 4 2}. The command {@code paxos members} and the {@code MEMBER} of {@code kv-server} use it.
 */
public final class MembershipWords {

  private static final String EDITS =
      "add ID HOST:PORT, learner ID HOST:PORT, witness ID HOST:PORT, replace OLD-ID NEW-ID"
          + " HOST:PORT, remove ID, votes ID NUMBER, priority ID NUMBER, quorums PREPARE ACCEPT, or"
          + " upgrade";

  private static final int MAX_NUMBER = 999_999_999;

  /** A member that an edit names together with its address. */
  public record Addition(int id, String address, boolean isLearner, boolean isWitness) {}

  private final Iterator<String> words;
  private final List<Addition> added = new ArrayList<>();

  private MembershipWords(List<String> words) {
    this.words = words.iterator();
  }

  /**
   * Returns the change that consists of all edits, for {@link
   * io.github.multipaxos.PaxosNode#changeMembers}.
   *
   * @param words the edits, in upper or lower case
   * @throws IllegalArgumentException if the words are no edits; the message lists those that exist
   */
  public static Consumer<MembershipEdit> parse(List<String> words) {
    return new MembershipWords(words).all();
  }

  /** Returns the members that the edits add. */
  public static List<Addition> addedBy(List<String> words) {
    MembershipWords parser = new MembershipWords(words);
    var unused = parser.all();
    return parser.added;
  }

  private Consumer<MembershipEdit> all() {
    Consumer<MembershipEdit> all = next();
    while (words.hasNext()) {
      all = all.andThen(next());
    }
    return all;
  }

  private Consumer<MembershipEdit> next() {
    String edit = word("an edit").toLowerCase(Locale.ROOT);
    if (edit.equals("upgrade")) {
      return MembershipEdit::upgrade;
    }
    return switch (edit) {
      case "remove" -> {
        int id = id();
        yield to -> to.remove(id);
      }
      case "replace" -> {
        int oldId = id();
        int newId = id();
        String address = address();
        added.add(new Addition(newId, address, /* isLearner= */ false, /* isWitness= */ false));
        yield to -> to.replace(oldId, newId, address);
      }
      case "add", "learner", "witness" -> newMember(edit, id(), address());
      case "votes", "priority" -> {
        int id = id();
        int number = number("a number", 0);
        yield edit.equals("votes") ? to -> to.votes(id, number) : to -> to.priority(id, number);
      }
      case "quorums" -> {
        int prepare = number("a quorum", 1);
        int accept = number("a quorum", 1);
        yield to -> to.quorums(prepare, accept);
      }
      default -> throw new IllegalArgumentException("'" + edit + "' is no edit; use " + EDITS);
    };
  }

  private Consumer<MembershipEdit> newMember(String kind, int id, String address) {
    added.add(new Addition(id, address, kind.equals("learner"), kind.equals("witness")));
    return switch (kind) {
      case "add" -> to -> to.add(id, address);
      case "learner" -> to -> to.addLearner(id, address);
      default -> to -> to.addWitness(id, address);
    };
  }

  private String word(String what) {
    if (!words.hasNext()) {
      throw new IllegalArgumentException(what + " is missing; use " + EDITS);
    }
    return words.next();
  }

  private int id() {
    return number("a node id", 1);
  }

  private int number(String what, int least) {
    String word = word(what);
    int number;
    try {
      number = (int) Values.number(word, 0, MAX_NUMBER);
    } catch (IllegalArgumentException e) {
      throw new IllegalArgumentException("'" + word + "' is not " + what + "; use " + EDITS, e);
    }
    if (number < least) {
      throw new IllegalArgumentException(what + " must be at least " + least + ", was " + number);
    }
    return number;
  }

  private String address() {
    String word = word("HOST:PORT");
    try {
      return Member.parse(NodeId.of(1), word).address();
    } catch (IllegalArgumentException e) {
      throw new IllegalArgumentException(
          "'" + word + "' is no address; write HOST:PORT, for instance 10.0.0.4:7001", e);
    }
  }
}
