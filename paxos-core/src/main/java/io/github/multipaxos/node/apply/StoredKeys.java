package io.github.multipaxos.node.apply;

import io.github.multipaxos.node.tables.ComponentCensus;
import io.github.multipaxos.node.tables.KeyCensus;
import io.github.multipaxos.node.tables.ValueCensus;
import io.github.multipaxos.spi.LocalFacts;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The keys and values that the tables had before this start, and the local facts that keep them for
 * the next one (rule RL4). There is a census of the slot of the agreed hash, and one of the last
 * orderly stop, which covers the commands that were not compared yet.
 */
final class StoredKeys {

  private static final String AGREED = "keys-";
  private static final String STOPPED = "last-keys-";

  private static final String AGREED_VALUES = "values-";
  private static final String STOPPED_VALUES = "last-values-";

  private static final String AGREED_SUMS = "sums-";
  private static final String STOPPED_SUMS = "last-sums-";
  private static final int MAX_NAMED = 5;

  private final @Nullable LocalFacts facts;
  private final List<KeyCensus> expected = new ArrayList<>();
  private final List<ValueCensus> agreedValues = new ArrayList<>();
  private final List<ValueCensus> stoppedValues = new ArrayList<>();
  private final List<ComponentCensus> agreedSums = new ArrayList<>();
  private final List<ComponentCensus> stoppedSums = new ArrayList<>();
  private final Set<Long> slots = new HashSet<>();
  private final long lastSlot;
  private long agreedSlot; // used by the protocol thread only
  private long agreedValuesSlot; // likewise

  /**
   * Reads the facts. They count only beside the agreed hash, so that an operator who accepts
   * another state has one file to delete.
   *
   * @param hashedSlot the slot of that hash; 0 if there is none
   */
  StoredKeys(@Nullable LocalFacts facts, long hashedSlot) {
    this.facts = facts;
    if (facts != null && hashedSlot > 0) {
      read(facts, AGREED, KeyCensus::decode, expected);
      read(facts, STOPPED, KeyCensus::decode, expected);
      read(facts, AGREED_VALUES, ValueCensus::decode, agreedValues);
      read(facts, STOPPED_VALUES, ValueCensus::decode, stoppedValues);
      read(facts, AGREED_SUMS, ComponentCensus::decode, agreedSums);
      read(facts, STOPPED_SUMS, ComponentCensus::decode, stoppedSums);
      expected.removeIf(it -> it.slot() < hashedSlot);
      agreedValues.removeIf(it -> it.slot() != hashedSlot);
      agreedSums.removeIf(it -> it.hashedSlot() != hashedSlot);
      // A release of the library that stores no values may have run since, and voided the keys.
      stoppedValues.removeIf(it -> expected.stream().noneMatch(keys -> keys.slot() == it.slot()));
      stoppedSums.removeIf(
          it ->
              stoppedValues.stream()
                  .noneMatch(
                      values -> values.slot() == it.slot() && values.release() == it.release()));
    } else if (facts != null) {
      forget(facts);
    }
    expected.forEach(it -> slots.add(it.slot()));
    agreedValues.forEach(it -> slots.add(it.slot()));
    agreedSums.forEach(it -> slots.add(it.slot()));
    lastSlot = slots.stream().max(Long::compare).orElse(0L);
  }

  private static <T> void read(
      LocalFacts from, String name, Function<byte[], Optional<T>> decode, List<T> to) {
    for (int page = 0; ; page++) {
      Optional<byte[]> bytes = from.get(name + page);
      if (bytes.isEmpty()) {
        return;
      }
      bytes.flatMap(decode).ifPresent(to::add);
    }
  }

  /** Returns the last slot to check; 0 if there is none. */
  long lastSlot() {
    return lastSlot;
  }

  boolean expects(long slot) {
    return slot <= lastSlot && slots.contains(slot);
  }

  /** Describes tables that have other keys in the replay than they had before the start. */
  Optional<String> differenceIn(KeyCensus replay, Set<String> discarded) {
    return expected.stream().flatMap(it -> it.differenceIn(replay, discarded).stream()).findFirst();
  }

  /**
   * Names components of rows, or else tables, that have other values in the replay. No majority has
   * confirmed those of a stop, so they bind only a release with other names: a rollback that
   * changes no name must not fail.
   */
  Optional<String> differenceIn(ValueCensus replay) {
    Stream<ComponentCensus> sums =
        Stream.concat(
            agreedSums.stream(),
            stoppedSums.stream().filter(it -> it.release() != replay.release()));
    Stream<ValueCensus> values =
        Stream.concat(
            agreedValues.stream(),
            stoppedValues.stream().filter(it -> it.release() != replay.release()));
    return listed(sums.flatMap(it -> it.differingIn(replay.components())))
        .or(() -> listed(values.flatMap(it -> it.differingIn(replay))));
  }

  private static Optional<String> listed(Stream<String> names) {
    return names.distinct().limit(MAX_NAMED).reduce((one, other) -> one + " and " + other);
  }

  /** Voids the facts from before a deleted agreed hash, which would count beside the next one. */
  private static void forget(LocalFacts facts) {
    forget(facts, List.of(AGREED, STOPPED), KeyCensus.NONE.encode().get(0));
    forget(facts, List.of(AGREED_VALUES, STOPPED_VALUES), ValueCensus.NONE.encode().get(0));
    forget(facts, List.of(AGREED_SUMS, STOPPED_SUMS), ComponentCensus.NONE.encode().get(0));
  }

  private static void forget(LocalFacts facts, List<String> names, byte[] none) {
    for (String name : names) {
      for (int page = 0; facts.get(name + page).isPresent(); page++) {
        facts.put(name + page, none);
      }
    }
  }

  void rememberAgreed(KeyCensus census) {
    if (census.slot() > agreedSlot) {
      agreedSlot = census.slot();
      write(AGREED, census.encode());
    }
  }

  void rememberAgreed(ValueCensus census) {
    if (census.slot() > agreedValuesSlot) {
      agreedValuesSlot = census.slot();
      if (!census.tables().isEmpty()) {
        write(AGREED_VALUES, census.encode());
      }
      write(AGREED_SUMS, census.components().encode());
    }
  }

  void rememberStop(KeyCensus keys, ValueCensus values) {
    write(STOPPED, keys.encode());
    write(STOPPED_VALUES, values.encode());
    write(STOPPED_SUMS, values.components().encode());
  }

  private void write(String name, List<byte[]> pages) {
    for (int page = 0; facts != null && page < pages.size(); page++) {
      facts.put(name + page, pages.get(page));
    }
  }
}
