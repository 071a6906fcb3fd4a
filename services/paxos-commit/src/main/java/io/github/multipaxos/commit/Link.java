package io.github.multipaxos.commit;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.sql.SQLException;
import java.util.Arrays;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.Optional;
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

  /** Returns whether a decision means this resource by an identity. */
  default boolean isKnownAs(String identity) {
    return identity.equals(identity());
  }

  /** Returns the like of {@link #identity}, but the same for all users and all addresses. */
  default String database() {
    return identity();
  }

  /** Returns digits that change when another server takes over; empty if there are none. */
  default String timeline() throws SQLException {
    return "";
  }

  default void start(BranchId branch, Mode mode, long deadlineNanos)
      throws SQLException, XAException {
    xa().start(branch, XAResource.TMNOFLAGS);
  }

  /** Makes calls fail soon after a deadline, where {@link #abort} may not do that. */
  default void limitWaits(long deadlineNanos) throws SQLException {}

  /** Throws if the resource would answer a commit in one phase with success, but roll back. */
  default void checkCommittable() throws SQLException {}

  /** Throws if the resource would answer a prepare with success, but roll back. */
  default Optional<Receipt> beforePrepare() throws SQLException {
    return Optional.empty();
  }

  /** Returns what became of a prepared branch that a scan does not list. */
  default Fate fateOf(Receipt receipt) throws SQLException {
    return Fate.UNRECORDED;
  }

  /** Returns whether this kind of resource can vote for a branch that it has not prepared. */
  default boolean needsProofOfPrepare() {
    return false;
  }

  /** Returns the vote. */
  default int prepare(BranchId branch) throws SQLException, XAException {
    return xa().prepare(branch);
  }

  /** Commits a prepared branch. */
  default void commit(BranchId branch) throws XAException {
    xa().commit(branch, false);
  }

  default void rollBack(BranchId branch) throws XAException {
    xa().rollback(branch);
  }

  /** Rolls back a branch that a scan has listed. */
  default void rollBackListed(BranchId branch) throws XAException {
    rollBack(branch);
  }

  /** Returns why a listed branch could not be ended, if people can do something about it. */
  default Optional<Sighting.Kind> obstacle(Exception failure) {
    return Optional.empty();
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
