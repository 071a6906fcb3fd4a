package io.github.multipaxos.node.state.hash;

import io.github.multipaxos.model.Bytes;
import io.github.multipaxos.model.Command;
import io.github.multipaxos.model.Decree;
import io.github.multipaxos.model.Versions;
import io.github.multipaxos.protocol.step.LevelRules;
import java.util.zip.CRC32C;

/**
 * A hash over all applied decrees, in order. If two replicas have different hashes for the same
 * slot, they have applied different decrees at or before that slot. Not resistant to deliberate
 * collisions.
 */
public final class RollingHash {

  private final CRC32C crc = new CRC32C();
  private long value;

  public long value() {
    return value;
  }

  public void reset(long to) {
    value = to;
  }

  /** Adds a decree as the levels below 4 do: command by command. */
  public void add(long slot, Decree decree) {
    add(slot);
    if (decree instanceof Decree.CommandBatch batch) {
      add(batch.clockMillis());
      add(batch.elapsedMillis());
      for (Command command : batch.commands()) {
        add(command.id().boot() << 20 ^ command.id().origin().value());
        add(command.id().sequence());
        crc.reset();
        command.payload().addTo(crc);
        add(crc.getValue());
      }
    } else if (decree instanceof Decree.StopSign sign) {
      crc.reset();
      sign.next().toBytes().addTo(crc);
      add(crc.getValue());
    }
  }

  /**
   * Adds a decree as the given versions require. They are those of the configuration in effect at
   * the slot, and therefore the same on every replica.
   */
  public void add(long slot, Decree decree, Versions used) {
    if (LevelRules.of(used).hasFlatBatches() && decree instanceof Decree.CommandBatch batch) {
      add(slot);
      add(batch.clockMillis());
      add(batch.elapsedMillis());
      Bytes commands = batch.commandList().encoded();
      crc.reset();
      commands.addTo(crc);
      add((long) commands.size() << Integer.SIZE | crc.getValue());
    } else {
      add(slot, decree);
    }
  }

  /** Returns the hash of a log that has no-ops in its first {@code slots} slots. */
  public static long ofNoops(long slots) {
    RollingHash hash = new RollingHash();
    for (long slot = 1; slot <= slots; slot++) {
      hash.add(slot, Decree.Noop.INSTANCE);
    }
    return hash.value();
  }

  public void add(long more) {
    value = mix(value ^ more);
  }

  /** Applies the finalizer of MurmurHash3: every input bit affects every output bit. */
  public static long mix(long input) {
    long mixed = input + 0x9E3779B97F4A7C15L;
    mixed = (mixed ^ mixed >>> 33) * 0xFF51AFD7ED558CCDL;
    mixed = (mixed ^ mixed >>> 33) * 0xC4CEB9FE1A85EC53L;
    return mixed ^ mixed >>> 33;
  }
}
