package io.github.multipaxos.commit.participant;

import io.github.multipaxos.model.Bytes;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.util.HexFormat;
import javax.transaction.xa.Xid;

/** An {@link Xid} that is compared by its content. */
record BranchId(int format, Bytes transaction, Bytes qualifier) implements Xid {

  BranchId {
    if (transaction.size() > MAXGTRIDSIZE || qualifier.size() > MAXBQUALSIZE) {
      throw new IllegalArgumentException(
          "each part of an Xid may have 64 bytes, but they have "
              + transaction.size()
              + " and "
              + qualifier.size());
    }
  }

  static BranchId of(Xid xid) {
    return new BranchId(
        xid.getFormatId(),
        Bytes.wrap(xid.getGlobalTransactionId().clone()),
        Bytes.wrap(xid.getBranchQualifier().clone()));
  }

  static BranchId read(DataInputStream in) throws IOException {
    return new BranchId(in.readInt(), Fields.readBytes(in), Fields.readBytes(in));
  }

  void writeTo(DataOutputStream out) throws IOException {
    out.writeInt(format);
    Fields.writeBytes(out, transaction.toArray());
    Fields.writeBytes(out, qualifier.toArray());
  }

  /** Returns a hash that is the same in every process, which a record's own need not be. */
  long digest() {
    return (format * 31L + transaction.hashCode()) * 0x9e3779b97f4a7c15L + qualifier.hashCode();
  }

  @Override
  public int getFormatId() {
    return format;
  }

  @Override
  public byte[] getGlobalTransactionId() {
    return transaction.toArray();
  }

  @Override
  public byte[] getBranchQualifier() {
    return qualifier.toArray();
  }

  @Override
  public String toString() {
    HexFormat hex = HexFormat.of();
    return format
        + ":"
        + hex.formatHex(transaction.toArray())
        + ":"
        + hex.formatHex(qualifier.toArray());
  }
}
