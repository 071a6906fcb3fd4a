package io.github.multipaxos.table.format;

import io.github.multipaxos.logging.AsyncLogger;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CopyOnWriteArraySet;

/**
 * Collects the places at which the codec has stored something else than it was given. Noting one
 * needs little stack, and the texts are made later. Thread-safe.
 */
public final class SilentChanges {

  private final Set<String> masked = new CopyOnWriteArraySet<>();
  private final Set<String> reordered = new CopyOnWriteArraySet<>();
  private final Set<String> logged = new CopyOnWriteArraySet<>();

  /** Notes a component whose accessor does not return its field. */
  public void onMasked(String place) {
    masked.add(place);
  }

  public boolean isMasked(String place) {
    return masked.contains(place);
  }

  /** Notes a component with a set or map that has lost its order. */
  public void onReordered(String place) {
    reordered.add(place);
  }

  /** Returns a message for each place. */
  public List<String> messages() {
    List<String> all = new ArrayList<>();
    for (String place : new TreeSet<>(masked)) {
      all.add(
          "the accessor "
              + place
              + "() returns another value than its field has, and only that value is stored."
              + " Let every accessor of the record return its field, and mask or convert the value in"
              + " a method with another name");
    }
    for (String place : new TreeSet<>(reordered)) {
      all.add(
          place
              + " has lost its order, because a row keeps a Set or Map in the order of the encoded"
              + " keys. If the order matters, use a List or a Table; if not, pass a HashSet or a HashMap");
    }
    return all;
  }

  /** Returns all messages as the text of one warning. */
  public Optional<String> warning() {
    return joined(messages());
  }

  /** Returns messages as the text of one warning. */
  public static Optional<String> joined(List<String> messages) {
    return messages.isEmpty() ? Optional.empty() : Optional.of(String.join(". Also, ", messages));
  }

  /** Logs each message once. */
  public void logNew() {
    if (logged.size() < masked.size() + reordered.size()) {
      for (String message : messages()) {
        if (logged.add(message)) {
          AsyncLogger.of("io.github.multipaxos.codec").warn("{}", message);
        }
      }
    }
  }
}
