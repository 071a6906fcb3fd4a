package io.github.multipaxos.node.guard;

import static java.nio.charset.StandardCharsets.US_ASCII;

import io.github.multipaxos.node.base.NodeSettings;
import io.github.multipaxos.node.base.StateMachineFailure;
import io.github.multipaxos.node.state.MachineKind;
import io.github.multipaxos.spi.LocalFacts;
import java.nio.ByteBuffer;
import org.jspecify.annotations.Nullable;

/**
 * Refuses data that is recorded as being of another {@link MachineKind}, and records the kind of
 * this node as a local fact (rule N15). Used by one thread at a time.
 *
 * <p>The fact is written only when the state machine has shown that it reads the data. Otherwise a
 * start with the wrong application would lock the right one out. An unknown kind replaces the
 * recorded one too, because the application's wrapper may convert the data.
 */
public final class RecordedKind {

  /** The name of the local fact. */
  public static final String FACT = "kind";

  private static final byte FORMAT = 1;

  private final NodeSettings<?, ?> settings;
  private final MachineKind own;

  /** Where the kind has yet to be written; null if nothing is to be written. */
  private @Nullable LocalFacts pending;

  private long lastFoundSlot;
  private boolean hasRead;

  RecordedKind(NodeSettings<?, ?> settings) {
    this.settings = settings;
    this.own = MachineKind.of(settings);
  }

  public static byte[] encode(MachineKind kind) {
    byte[] words = kind.words().getBytes(US_ASCII);
    return ByteBuffer.allocate(1 + words.length).put(FORMAT).put(words).array();
  }

  /** Returns the unknown kind if the bytes have another format. */
  public static MachineKind decode(byte[] bytes) {
    return bytes.length > 0 && bytes[0] == FORMAT
        ? new MachineKind(new String(bytes, 1, bytes.length - 1, US_ASCII))
        : MachineKind.UNKNOWN;
  }

  /**
   * Checks the fact of the data directory, before anything is restored or applied.
   *
   * @param facts null if the log offers none
   * @param lastFoundSlot the last slot of the log at this start
   */
  public void open(@Nullable LocalFacts facts, long lastFoundSlot) throws StateMachineFailure {
    if (facts != null) {
      MachineKind recorded = facts.get(FACT).map(RecordedKind::decode).orElse(MachineKind.UNKNOWN);
      require(recorded, "data directory");
      this.pending = recorded.equals(own) ? null : facts;
      this.lastFoundSlot = lastFoundSlot;
    }
  }

  /** Notes that the state machine has restored a snapshot or applied a command. */
  public void onRead() {
    hasRead = true;
  }

  /** Writes the fact once the state machine has read some data, and the log is replayed. */
  public void onReached(long slot) {
    if (pending != null && hasRead && slot >= lastFoundSlot) {
      pending.put(FACT, encode(own));
      pending = null;
    }
  }

  /** Throws if this node must not read data of the recorded kind. */
  public void require(MachineKind recorded, String place) throws StateMachineFailure {
    if (own.conflictsWith(recorded)) {
      throw new StateMachineFailure(
          "the data is of another kind of state machine: the "
              + place
              + " was written by "
              + recorded.describe()
              + ", but this node was started with "
              + own.describe()
              + ", of the class "
              + settings.machine().innermost().getClass().getName()
              + ". Nothing is lost: start it with the state machine, the codec and the release that"
              + " the cluster has had. "
              + (MachineKind.mayGainSessions(settings, recorded)
                  ? "To add sessions or remote clients, restore a backup into a new cluster"
                      + " (docs/use/adopting.md#add-sessions-or-remote-clients)"
                  : "Another kind needs a new cluster with empty data directories, or a new group")
              + ". If your class wraps that kind or converts its data on purpose,"
              + " return the wrapped state machine from its innermost(). If a start with the wrong application has recorded that kind, delete the file fact-kind (docs/use/plain.md)",
          null);
    }
  }
}
