package io.github.multipaxos.node.guard;

import io.github.multipaxos.model.Versions;
import io.github.multipaxos.node.base.NodeSettings;
import io.github.multipaxos.protocol.step.Effects.ReadBack;
import io.github.multipaxos.protocol.step.LevelRules;
import io.github.multipaxos.spi.LocalFacts;
import io.github.multipaxos.wrapper.MachineParts;
import io.github.multipaxos.wrapper.MigrationName;
import io.github.multipaxos.wrapper.MigrationState;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Knows the slots in which the command version of a {@code TableMachine} has risen, or a migration
 * has finished. A later release may lack the code for the decrees up to such a milestone, so peers
 * get a snapshot in their place (rule RL11). A witness learns of milestones from notes in the log.
 * Called by the protocol thread, unless a method says otherwise.
 */
public final class Milestones {

  private static final String FACT = "milestones";
  private static final byte FORMAT = 1;
  private static final int MAX_SLOTS = 16;

  private final @Nullable MigrationState tables;
  private final boolean isWitness;
  private volatile long risenSlot;
  private volatile long notedSlot;
  private @Nullable LocalFacts facts;

  /** The last milestone that a snapshot covers, and the later ones, in ascending order. */
  private List<Long> slots = List.of();

  Milestones(NodeSettings<?, ?> settings) {
    this.tables = settings.tables().map(MachineParts.Tables::migrations).orElse(null);
    this.isWitness = settings.isWitness();
  }

  public static byte[] encode(List<Long> slots) {
    ByteBuffer to = ByteBuffer.allocate(1 + slots.size() * Long.BYTES).put(FORMAT);
    slots.forEach(to::putLong);
    return to.array();
  }

  /** Returns no slots if the bytes have another format. */
  public static List<Long> decode(byte[] bytes) {
    List<Long> slots = new ArrayList<>();
    ByteBuffer from = ByteBuffer.wrap(bytes);
    if (bytes.length % Long.BYTES == 1 && from.get() == FORMAT) {
      while (from.hasRemaining()) {
        slots.add(from.getLong());
      }
    }
    return slots;
  }

  /**
   * Reads the milestones of earlier runs, before any peer is answered.
   *
   * @param stored null if the log offers no facts
   * @param restored the versions of the snapshot. The replay finds the milestones after it again
   */
  public void open(@Nullable LocalFacts stored, Versions restored) {
    facts = stored;
    if (stored != null && mayExistAt(restored)) {
      slots = stored.get(FACT).map(Milestones::decode).orElse(List.of());
    }
  }

  private boolean mayExistAt(Versions used) {
    return (tables != null || isWitness)
        && used.commands() > 1
        && LevelRules.of(used).hasReleaseChecks();
  }

  /** Notes that the version has risen after commands. Called by the thread that applies. */
  void onRisen(long slot) {
    risenSlot = slot;
  }

  /** Applies a note of any kind. Called by the thread that applies. */
  void onNote(ClusterNote note) {
    if (note.kind() == ClusterNote.Kind.MILESTONE) {
      notedSlot = Math.max(notedSlot, note.value());
    }
  }

  /** Returns the last milestone of which this process has applied a note. */
  public long notedSlot() {
    return notedSlot;
  }

  /** Records the milestone that the state has reached, if it is a new one. */
  public void update(Versions used, long snapshotSlot) {
    if (!mayExistAt(used)) {
      return;
    }
    long reached = tables == null ? notedSlot : risenSlot;
    for (long finished : begun().values()) {
      reached = Math.max(reached, finished);
    }
    if (reached > last()) {
      long covered = coveredBy(snapshotSlot);
      List<Long> all =
          Stream.concat(slots.stream().filter(it -> it >= covered), Stream.of(reached)).toList();
      slots = all.subList(Math.max(0, all.size() - MAX_SLOTS), all.size());
      if (facts != null) {
        facts.put(FACT, encode(slots));
      }
    }
  }

  private Map<MigrationName, Long> begun() {
    return tables == null ? Map.of() : tables.begun();
  }

  /** Returns the last milestone; 0 if there is none. */
  public long last() {
    return slots.isEmpty() ? 0 : slots.get(slots.size() - 1);
  }

  /** Returns the last milestone that a snapshot of this slot covers; 0 if there is none. */
  public long coveredBy(long snapshotSlot) {
    long covered = 0;
    for (long slot : slots) {
      covered = slot <= snapshotSlot ? slot : covered;
    }
    return covered;
  }

  /** Returns whether a migration that these versions let run has yet to finish. */
  public boolean isMigrating(Versions used) {
    Map<MigrationName, Long> begun = begun();
    return tables != null
        && tables.declared().stream()
            .anyMatch(it -> it.version() <= used.commands() && begun.getOrDefault(it, 0L) == 0);
  }

  /** Answers a peer as if the log began after the last milestone that the snapshot covers. */
  public ReadBack limit(ReadBack wanted, long snapshotSlot) {
    long covered = coveredBy(snapshotSlot);
    long first = wanted.firstSlot();
    return first > covered
        ? wanted
        : new ReadBack(
            wanted.to(),
            first,
            first - 1,
            wanted.chosenThrough(),
            Math.max(wanted.firstRetained(), covered + 1));
  }
}
