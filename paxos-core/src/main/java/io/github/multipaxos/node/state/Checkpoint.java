package io.github.multipaxos.node.state;

import io.github.multipaxos.Snapshot;
import io.github.multipaxos.StateMachine;
import io.github.multipaxos.model.ClusterConfiguration;
import io.github.multipaxos.node.state.erase.Erasures;
import io.github.multipaxos.node.state.hash.AppliedResults;
import io.github.multipaxos.node.state.hash.PrefixHashes;
import io.github.multipaxos.node.state.names.Announcement;
import io.github.multipaxos.node.state.names.MemberNames;
import io.github.multipaxos.node.state.skip.Skips;
import io.github.multipaxos.protocol.step.LevelRules;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.util.Set;

/**
 * The content of a snapshot: the replicated state at one slot, which consists of the library's own
 * state and the application's state.
 *
 * @param configuration the cluster configuration as of the snapshot's slot, written first so that
 *     it can be read without the rest
 * @param slot the last slot applied
 * @param timeMillis the {@linkplain io.github.multipaxos.Moment#timeMillis() replicated clock}
 * @param hash the rolling hash over every decree applied
 * @param prefixes the values that the rolling hash had at earlier slots
 * @param results the hash over the results of recently applied commands
 * @param applied which commands have been applied
 * @param skips which commands have been skipped
 * @param names what the members can read
 * @param erasures who has yet to erase old data
 * @param written what the release that wrote the application's state knows of it
 * @param application the application's state
 */
public record Checkpoint(
    ClusterConfiguration configuration,
    long slot,
    long timeMillis,
    long hash,
    PrefixHashes prefixes,
    AppliedResults.Mark results,
    AppliedCommands applied,
    Skips skips,
    MemberNames names,
    Erasures erasures,
    Written written,
    Snapshot application) {

  /**
   * Describes the application's state.
   *
   * @param names its {@link io.github.multipaxos.node.state.names.StateNames}; empty if they are
   *     unknown
   * @param digest the digest of the state machine, if there are names
   * @param kind the kind of the state machine
   * @param hazard a warning about the state, which is cut to 2,000 characters; empty if there is
   *     none
   */
  public record Written(Set<String> names, long digest, MachineKind kind, String hazard) {
    public static final Written UNKNOWN = new Written(Set.of(), StateMachine.NO_DIGEST);

    private static final int MAX_HAZARD_CHARS = 2_000;

    /** Cuts the hazard. */
    public Written {
      hazard = hazard.substring(0, Math.min(hazard.length(), MAX_HAZARD_CHARS));
    }

    /** Describes a state of an unknown kind, without a hazard. */
    public Written(Set<String> names, long digest) {
      this(names, digest, MachineKind.UNKNOWN, "");
    }

    Written by(MachineKind writer, String itsHazard) {
      return new Written(names, digest, writer, itsHazard);
    }
  }

  /** Creates the checkpoint of a state without names. */
  public Checkpoint(
      ClusterConfiguration configuration,
      long slot,
      long timeMillis,
      long hash,
      PrefixHashes prefixes,
      AppliedResults.Mark results,
      AppliedCommands applied,
      Skips skips,
      MemberNames names,
      Snapshot application) {
    this(
        configuration,
        slot,
        timeMillis,
        hash,
        prefixes,
        results,
        applied,
        skips,
        names,
        Erasures.UNKNOWN,
        Written.UNKNOWN,
        application);
  }

  Checkpoint with(MemberNames known, Written state, Snapshot other) {
    return new Checkpoint(
        configuration,
        slot,
        timeMillis,
        hash,
        prefixes,
        results,
        applied,
        skips,
        known,
        erasures,
        state,
        other);
  }

  /** Returns the same state as that of a later slot; see {@link SlotJump}. */
  public Checkpoint at(long later) {
    PrefixHashes only = new PrefixHashes(); // the old hashes use the old slot numbers
    only.add(later, hash);
    return new Checkpoint(
        configuration,
        later,
        timeMillis,
        hash,
        only,
        results,
        applied,
        skips,
        names,
        erasures,
        written,
        application);
  }

  Checkpoint with(Erasures known) {
    return new Checkpoint(
        configuration,
        slot,
        timeMillis,
        hash,
        prefixes,
        results,
        applied,
        skips,
        names,
        known,
        written,
        application);
  }

  public void writeTo(DataOutputStream out) throws IOException {
    // A cluster that is restored from a backup may have a lower level than its names.
    boolean isNewest = LevelRules.of(configuration.versions()).hasGrantNotes();
    SnapshotPreamble.write(
        configuration,
        isNewest ? SnapshotPreamble.WITH_GRANTS : SnapshotPreamble.WITH_ERASURES,
        out);
    out.writeLong(slot);
    out.writeLong(timeMillis);
    out.writeLong(hash);
    prefixes.writeTo(out);
    out.writeLong(results.version());
    out.writeBoolean(results.isComplete());
    out.writeLong(results.hash());
    applied.writeTo(out);
    skips.writeTo(out);
    names.writeTo(out);
    names.writeReleases(out);
    Announcement.write(written.names, out);
    out.writeLong(written.digest);
    out.writeUTF(written.kind.words());
    out.writeUTF(written.hazard);
    erasures.writeTo(out);
    if (isNewest) {
      names.writeAnswers(out);
      applied.grants().writeTo(out);
    }
    application.writeTo(out);
    out.flush();
  }

  /**
   * Reads the library's part of a snapshot, and leaves {@code in} positioned at the start of the
   * application's state.
   */
  public static Checkpoint readFrom(DataInputStream in) throws IOException {
    SnapshotPreamble.Header header = SnapshotPreamble.readHeader(in);
    Checkpoint read =
        new Checkpoint(
            header.configuration(),
            in.readLong(),
            in.readLong(),
            in.readLong(),
            PrefixHashes.readFrom(in),
            new AppliedResults.Mark(in.readLong(), in.readBoolean(), in.readLong()),
            AppliedCommands.readFrom(in),
            header.hasFacts() ? Skips.readFrom(in) : Skips.NONE,
            header.hasFacts() ? MemberNames.readFrom(in) : MemberNames.NONE,
            out -> {
              throw new IOException("a checkpoint that was read from a snapshot cannot be written");
            });
    Checkpoint described =
        header.hasReleases()
            ? read.with(
                read.names.readReleases(in),
                new Written(
                    Announcement.read(in),
                    in.readLong(),
                    header.hasKind() ? new MachineKind(in.readUTF()) : MachineKind.UNKNOWN,
                    header.hasKind() ? in.readUTF() : ""),
                read.application)
            : read;
    Checkpoint all = header.hasErasures() ? described.with(Erasures.readFrom(in)) : described;
    MemberNames known = header.hasAnswers() ? all.names.readAnswers(in) : all.names;
    if (header.hasGrants()) {
      all.applied.grants().readFrom(in);
    }
    return all.with(known, all.written, all.application);
  }
}
