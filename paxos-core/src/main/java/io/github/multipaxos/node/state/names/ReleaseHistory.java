package io.github.multipaxos.node.state.names;

import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * The last releases that members have announced, from level 7 on (rule C7). Immutable.
 *
 * @param releases the oldest first
 * @param answers the fingerprints of the last {@link AnswerNames}, the oldest first
 */
record ReleaseHistory(List<Known> releases, List<Long> answers) {

  static final ReleaseHistory NONE = new ReleaseHistory(List.of(), List.of());

  private static final int MAX_RELEASES = 16;

  /**
   * The fingerprints of the names of a release.
   *
   * @param isOutgrown whether a command that it cannot read may have been applied
   */
  record Known(long commands, long state, boolean isOutgrown) {
    static Known of(ReleaseNames names) {
      return new Known(fingerprint(names.commands()), fingerprint(names.state()), false);
    }

    boolean isSame(Known other) {
      return commands == other.commands && state == other.state;
    }
  }

  private static long fingerprint(Set<String> names) {
    try {
      return ByteBuffer.wrap(
              MessageDigest.getInstance("SHA-256").digest(Announcement.encode(names)))
          .getLong();
    } catch (NoSuchAlgorithmException e) {
      throw new IllegalStateException("every JDK has SHA-256", e);
    }
  }

  Optional<Known> find(ReleaseNames names) {
    return releases.stream().filter(Known.of(names)::isSame).findAny();
  }

  /**
   * Returns the history once the members run these releases. A release can read every command for
   * as long as some member has its names of commands.
   */
  ReleaseHistory with(Collection<ReleaseNames> running) {
    List<Known> current =
        running.stream().filter(it -> !it.commands().isEmpty()).map(Known::of).distinct().toList();
    Set<Long> guarded = current.stream().map(Known::commands).collect(Collectors.toSet());
    List<Known> next = new ArrayList<>();
    for (Known it : releases) {
      if (current.stream().noneMatch(it::isSame)) {
        next.add(new Known(it.commands, it.state, it.isOutgrown || !guarded.contains(it.commands)));
      }
    }
    next.addAll(current);
    return new ReleaseHistory(lastOf(next), answers);
  }

  private static <T> List<T> lastOf(List<T> all) {
    return List.copyOf(all.subList(Math.max(0, all.size() - MAX_RELEASES), all.size()));
  }

  boolean hasAnswers(Set<String> names) {
    return answers.contains(fingerprint(names));
  }

  /** Returns the history once a member has announced these names of results and events. */
  ReleaseHistory withAnswers(Set<String> names) {
    if (names.isEmpty()) {
      return this;
    }
    Long announced = fingerprint(names);
    List<Long> next = new ArrayList<>(answers);
    next.remove(announced);
    next.add(announced);
    return new ReleaseHistory(releases, lastOf(next));
  }

  void writeAnswers(DataOutputStream out) throws IOException {
    out.writeInt(answers.size());
    for (long it : answers) {
      out.writeLong(it);
    }
  }

  ReleaseHistory readAnswers(DataInputStream in) throws IOException {
    List<Long> read = new ArrayList<>();
    for (int left = in.readInt(); left > 0; left--) {
      read.add(in.readLong());
    }
    return new ReleaseHistory(releases, List.copyOf(read));
  }

  void writeTo(DataOutputStream out) throws IOException {
    out.writeInt(releases.size());
    for (Known it : releases) {
      out.writeLong(it.commands);
      out.writeLong(it.state);
      out.writeBoolean(it.isOutgrown);
    }
  }

  static ReleaseHistory readFrom(DataInputStream in) throws IOException {
    List<Known> releases = new ArrayList<>();
    for (int left = in.readInt(); left > 0; left--) {
      releases.add(new Known(in.readLong(), in.readLong(), in.readBoolean()));
    }
    return new ReleaseHistory(List.copyOf(releases), List.of());
  }
}
