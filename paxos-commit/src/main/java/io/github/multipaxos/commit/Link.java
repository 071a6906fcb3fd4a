package io.github.multipaxos.commit;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.sql.SQLException;
import java.util.Arrays;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.Set;
import java.util.UUID;
import javax.transaction.xa.XAException;
import javax.transaction.xa.XAResource;
import javax.transaction.xa.Xid;
import org.jspecify.annotations.Nullable;

/** The way to a resource manager, for one branch or one scan at a time. */
interface Link {

  XAResource xa();

  /**
   * Returns twelve hex digits that are equal for two links only if their scans list the same
   * branches, as far as that can be told.
   */
  String identity();

  /** Throws if the resource would answer a prepare or a commit with success, but roll back. */
  default void checkCommittable() throws SQLException {}

  /** Returns whether this kind of resource can vote for a branch that it has not prepared. */
  default boolean needsProofOfPrepare() {
    return false;
  }

  /** Rolls back a branch that a scan has listed. */
  default void rollBackListed(BranchId branch) throws XAException {
    xa().rollback(branch);
  }

  /** Ends the use; a link that has seen an error is not used again. A prepared branch survives. */
  default void release(boolean isSound) {}

  /** Makes a call that hangs fail, if the driver can. Any thread may call it. */
  default void abort() {}

  /** Returns the prepared branches of this library. */
  default Set<BranchId> scan() throws XAException {
    Set<BranchId> found = new LinkedHashSet<>();
    Set<String> all = new HashSet<>();
    // The specification pages a scan. Some drivers answer each call with the whole list.
    int flag = XAResource.TMSTARTRSCAN;
    for (int known = -1; all.size() > known; flag = XAResource.TMNOFLAGS) {
      known = all.size();
      collect(xa().recover(flag), all, found);
    }
    collect(xa().recover(XAResource.TMENDRSCAN), all, found);
    return found;
  }

  private static void collect(Xid @Nullable [] page, Set<String> all, Set<BranchId> found) {
    for (Xid xid : page == null ? new Xid[0] : page) {
      all.add(
          xid.getFormatId()
              + Arrays.toString(xid.getGlobalTransactionId())
              + Arrays.toString(xid.getBranchQualifier()));
      BranchId.of(xid).ifPresent(found::add);
    }
  }

  static String identityOf(String description) {
    return UUID.nameUUIDFromBytes(description.getBytes(UTF_8)).toString().substring(24);
  }
}
