package io.github.multipaxos.commit;

import static java.nio.charset.StandardCharsets.US_ASCII;

import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import javax.transaction.xa.Xid;

/**
 * The Xid of a branch. Its parts are ASCII, of at most 52 and 46 bytes, so that their Base64 fits
 * the 200 bytes that PostgreSQL allows.
 *
 * @param timeoutSeconds of the transaction, so that a resolver can tell by its own clock when a
 *     branch is overdue
 */
record BranchId(TransactionId transaction, String resource, long timeoutSeconds) implements Xid {

  /** "PXC1". Branches of another format belong to another transaction manager. */
  static final int FORMAT = 0x50584331;

  private static final Pattern NAME = Pattern.compile("[A-Za-z0-9._-]{1,40}");
  private static final Pattern QUALIFIER = Pattern.compile("(" + NAME + "):([1-9][0-9]{0,4})");

  static boolean isResourceName(String name) {
    return NAME.matcher(name).matches();
  }

  /** Returns the id of a branch of this library; empty for any other. */
  static Optional<BranchId> of(Xid xid) {
    return xid.getFormatId() == FORMAT
        ? of(
            new String(xid.getGlobalTransactionId(), US_ASCII),
            new String(xid.getBranchQualifier(), US_ASCII))
        : Optional.empty();
  }

  static Optional<BranchId> of(String global, String qualifier) {
    Matcher parts = QUALIFIER.matcher(qualifier);
    return parts.matches()
        ? TransactionId.parse(global)
            .map(id -> new BranchId(id, parts.group(1), Long.parseLong(parts.group(2))))
        : Optional.empty();
  }

  @Override
  public int getFormatId() {
    return FORMAT;
  }

  @Override
  public byte[] getGlobalTransactionId() {
    return transaction.toString().getBytes(US_ASCII);
  }

  @Override
  public byte[] getBranchQualifier() {
    return (resource + ":" + timeoutSeconds).getBytes(US_ASCII);
  }

  @Override
  public String toString() {
    return transaction + "/" + resource;
  }
}
