package io.github.multipaxos.node.state.skip;

import io.github.multipaxos.SkippedCommand;
import io.github.multipaxos.model.CommandId;
import io.github.multipaxos.model.NodeId;
import io.github.multipaxos.node.state.hash.RollingHash;
import io.github.multipaxos.wrapper.CommandName;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;

/**
 * The commands that operators have had the cluster skip, oldest first (rule L18). Part of the
 * replicated state. Immutable.
 */
public final class Skips {

  public static final Skips NONE = new Skips(List.of());

  private final List<Skip> all;
  private final long lastSlot;

  /**
   * One skipped command.
   *
   * @param retryKey what its retries have in common; without bytes if they cannot be recognized
   */
  public record Skip(SkippedCommand command, long fingerprint, ByteBuffer retryKey) {}

  private Skips(List<Skip> all) {
    this.all = List.copyOf(all);
    this.lastSlot = all.isEmpty() ? 0 : all.get(all.size() - 1).command.slot();
  }

  public Skips with(Skip skip) {
    List<Skip> more = new ArrayList<>(all);
    more.add(skip);
    return new Skips(more);
  }

  /** Returns the slot of the last skipped command; 0 if there is none. */
  public long lastSlot() {
    return lastSlot;
  }

  /** Returns the skips without the text of their commands, which may be users' data (rule L19). */
  Skips withoutDescriptions() {
    List<Skip> bare = new ArrayList<>();
    for (Skip skip : all) {
      var command = SkippedCommand.of(skip.command.slot(), skip.command.id(), "(erased)");
      bare.add(new Skip(command, skip.fingerprint, skip.retryKey));
    }
    return new Skips(bare);
  }

  /** Returns the skips up to a slot. */
  public Skips through(long slot) {
    return slot >= lastSlot
        ? this
        : new Skips(all.stream().filter(it -> it.command.slot() <= slot).toList());
  }

  /** Returns the names under which a replay skips these commands again, without decoding them. */
  public List<CommandName> names() {
    return all.stream()
        .map(it -> new CommandName(it.command.slot(), it.fingerprint, true).undecoded())
        .toList();
  }

  public List<SkippedCommand> commands() {
    return all.stream().map(Skip::command).toList();
  }

  public boolean contains(CommandId id) {
    return all.stream().anyMatch(it -> it.command.id().equals(id));
  }

  public boolean contains(CommandName name) {
    return all.stream()
        .anyMatch(it -> name.fits(new CommandName(it.command.slot(), it.fingerprint)));
  }

  public boolean containsRetryKey(ByteBuffer key) {
    for (int i = 0; i < all.size() && key.hasRemaining(); i++) {
      if (all.get(i).retryKey.equals(key)) {
        return true;
      }
    }
    return false;
  }

  /** Returns 0 if nothing is skipped. Leaves out the descriptions, which vary with the release. */
  public long hash() {
    long hash = 0;
    for (Skip skip : all) {
      hash = RollingHash.mix(hash ^ skip.fingerprint);
    }
    return hash;
  }

  public void writeTo(DataOutputStream out) throws IOException {
    out.writeInt(all.size());
    for (Skip skip : all) {
      out.writeLong(skip.command.slot());
      out.writeInt(skip.command.id().origin().value());
      out.writeLong(skip.command.id().boot());
      out.writeLong(skip.command.id().sequence());
      out.writeUTF(skip.command.description());
      out.writeLong(skip.fingerprint);
      byte[] key = new byte[skip.retryKey.remaining()];
      skip.retryKey.duplicate().get(key);
      out.writeInt(key.length);
      out.write(key);
    }
  }

  public static Skips readFrom(DataInputStream in) throws IOException {
    List<Skip> all = new ArrayList<>();
    for (int left = in.readInt(); left > 0; left--) {
      long slot = in.readLong();
      CommandId id = new CommandId(NodeId.of(in.readInt()), in.readLong(), in.readLong());
      SkippedCommand command = SkippedCommand.of(slot, id, in.readUTF());
      all.add(new Skip(command, in.readLong(), ByteBuffer.wrap(in.readNBytes(in.readInt()))));
    }
    return new Skips(all);
  }
}
