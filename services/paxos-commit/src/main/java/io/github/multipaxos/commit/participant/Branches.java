package io.github.multipaxos.commit.participant;

import io.github.multipaxos.Snapshot;
import io.github.multipaxos.model.Bytes;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/**
 * The prepared branches, and the outcomes of those that ended last.
 *
 * <p>A copy of a prepare may arrive at any time after its branch has ended, and must not prepare it
 * again: a resolver would commit it a second time. Outcomes cannot be kept for ever, so a prepare
 * carries a <em>ticket</em>: the number of branches that had ended at some time before it was sent.
 * Its own branch ends later. So either that outcome is still here, or an outcome from after the
 * ticket has been dropped, and the ticket is refused from then on. No clock is involved.
 *
 * <p>The limits decide votes, so a release that changes them needs a new command version.
 */
final class Branches {

  static final int MAX_PREPARED = 1_000;
  static final int MAX_BYTES = 16 << 20;
  static final int REMEMBERED = 10_000;

  /** About what a command takes of the heap besides its bytes. */
  private static final int COMMAND_BYTES = 48;

  /** "PAR1", which an application's own snapshot is unlikely to begin with. */
  private static final int FORMAT = 0x50415231;

  // Both are in the order of the log, which is the same on every replica.
  private final Map<BranchId, List<Bytes>> prepared = new LinkedHashMap<>();
  private final Map<BranchId, Outcome> ended = new LinkedHashMap<>();

  private long endedEver;
  private long bytes;
  private long preparedDigest;

  Outcome outcome(BranchId branch) {
    return prepared.containsKey(branch)
        ? Outcome.PREPARED
        : ended.getOrDefault(branch, Outcome.UNKNOWN);
  }

  long ticket() {
    return endedEver;
  }

  /** A ticket from the future was drawn before this cluster was restored from a backup. */
  boolean accepts(long ticket) {
    return ticket >= endedEver - ended.size() && ticket <= endedEver;
  }

  boolean hasRoomFor(List<Bytes> work) {
    return prepared.size() < MAX_PREPARED && bytes + size(work) <= MAX_BYTES;
  }

  void add(BranchId branch, List<Bytes> work) {
    prepared.put(branch, work);
    bytes += size(work);
    preparedDigest += branch.digest();
  }

  /** Removes a prepared branch, and returns its commands. */
  List<Bytes> remove(BranchId branch) {
    List<Bytes> work = Objects.requireNonNull(prepared.remove(branch));
    bytes -= size(work);
    preparedDigest -= branch.digest();
    return work;
  }

  /** Records and returns the outcome of a branch that is neither prepared nor remembered. */
  Outcome end(BranchId branch, Outcome outcome) {
    ended.put(branch, outcome);
    endedEver++;
    if (ended.size() > REMEMBERED) {
      ended.remove(ended.keySet().iterator().next());
    }
    return outcome;
  }

  List<BranchId> prepared() {
    return List.copyOf(prepared.keySet());
  }

  long digest() {
    return preparedDigest * 31 + endedEver;
  }

  private static long size(List<Bytes> work) {
    return work.stream().mapToLong(it -> (long) COMMAND_BYTES + it.size()).sum();
  }

  Snapshot snapshot() {
    long count = endedEver;
    Map<BranchId, List<Bytes>> open = new LinkedHashMap<>(prepared);
    List<BranchId> ids = List.copyOf(ended.keySet());
    List<Outcome> outcomes = List.copyOf(ended.values());
    return stream -> {
      DataOutputStream out = new DataOutputStream(stream);
      out.writeInt(FORMAT);
      out.writeLong(count);
      out.writeInt(open.size());
      for (Map.Entry<BranchId, List<Bytes>> branch : open.entrySet()) {
        branch.getKey().writeTo(out);
        out.writeInt(branch.getValue().size());
        for (Bytes command : branch.getValue()) {
          Fields.writeBytes(out, command.toArray());
        }
      }
      out.writeInt(ids.size());
      for (int i = 0; i < ids.size(); i++) {
        ids.get(i).writeTo(out);
        out.writeByte(outcomes.get(i).code);
      }
    };
  }

  /** Reads what {@link #snapshot} wrote, and no byte after it. */
  static Branches read(DataInputStream in) throws IOException {
    if (in.readInt() != FORMAT) {
      throw new IOException(
          "the snapshot was not written by a ParticipantMachine of this release; start the"
              + " application that wrote it, or a new cluster with empty data directories");
    }
    Branches branches = new Branches();
    branches.endedEver = in.readLong();
    for (int left = in.readInt(); left > 0; left--) {
      BranchId branch = BranchId.read(in);
      List<Bytes> work = new ArrayList<>();
      for (int commands = in.readInt(); commands > 0; commands--) {
        work.add(Fields.readBytes(in));
      }
      branches.add(branch, work);
    }
    for (int left = in.readInt(); left > 0; left--) {
      branches.ended.put(BranchId.read(in), Fields.readConstant(in, Outcome.values()));
    }
    return branches;
  }
}
