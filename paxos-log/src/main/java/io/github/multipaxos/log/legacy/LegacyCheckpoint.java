package io.github.multipaxos.log.legacy;

import io.github.multipaxos.model.ClusterConfiguration;
import io.github.multipaxos.model.NodeId;
import io.github.multipaxos.node.state.BackupContent;
import io.github.multipaxos.node.state.SnapshotPreamble;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.SequenceInputStream;
import java.util.List;
import java.util.regex.Pattern;

/**
 * The beginning of a snapshot's content in format 1. The ids of the applied commands and the
 * application's state follow it, as in the current format.
 *
 * @param slot the last slot applied
 * @param timeMillis the replicated clock
 * @param hash the rolling hash over every decree applied
 * @param members the voters, which could not change
 */
public record LegacyCheckpoint(
    long slot, long timeMillis, long hash, ClusterConfiguration members) {

  private static final int MAGIC = 0x4D50584E; // "MPXN"
  private static final int VERSION = 1;

  /** Finds the ids in the list of voters, which is stored as text such as {@code [1, 2, 3]}. */
  private static final Pattern ID = Pattern.compile("[0-9]+");

  /**
   * Reads the beginning of a snapshot's content.
   *
   * @throws IOException if it has another format
   */
  public static LegacyCheckpoint read(InputStream content) throws IOException {
    DataInputStream in = new DataInputStream(content);
    if (in.readInt() != MAGIC || in.readInt() != VERSION) {
      throw new IOException("the snapshot was not written by commit 21edcbc");
    }
    long slot = in.readLong();
    long timeMillis = in.readLong();
    long hash = in.readLong();
    List<NodeId> voters =
        ID.matcher(in.readUTF())
            .results()
            .map(id -> NodeId.of(Integer.parseInt(id.group())))
            .toList();
    return new LegacyCheckpoint(slot, timeMillis, hash, ClusterConfiguration.first(voters));
  }

  /** Writes the whole content of a snapshot in the current format. */
  public static void convert(InputStream content, OutputStream to) throws IOException {
    LegacyCheckpoint old = read(content);
    ByteArrayOutputStream beginning = new ByteArrayOutputStream();
    DataOutputStream out = new DataOutputStream(beginning);
    SnapshotPreamble.write(old.members, out);
    out.writeLong(old.slot);
    out.writeLong(old.timeMillis);
    out.writeLong(old.hash);
    out.writeLong(0); // no hashes of earlier slots; BackupContent adds that of this slot
    out.writeLong(0); // the hash over recent results: no version,
    out.writeBoolean(false); // incomplete, so that replicas do not compare it,
    out.writeLong(0); // and no value
    InputStream current =
        new SequenceInputStream(new ByteArrayInputStream(beginning.toByteArray()), content);
    BackupContent.readFrom(current).writeTo(old.slot, to);
  }
}
