package io.github.multipaxos.log.inspect;

import io.github.multipaxos.log.file.StorageDirectory;
import io.github.multipaxos.log.file.StorageFile;
import io.github.multipaxos.log.format.Advice;
import io.github.multipaxos.log.format.DataDirectoryFiles;
import io.github.multipaxos.log.format.LogFormat;
import io.github.multipaxos.log.format.LogOwner;
import io.github.multipaxos.log.identity.IdentityCopy;
import io.github.multipaxos.log.identity.PeersCopy;
import io.github.multipaxos.log.inspect.SegmentHeaderInspection.UsableHeader;
import io.github.multipaxos.log.inspect.SegmentInspection.Context;
import io.github.multipaxos.log.segment.Segment;
import io.github.multipaxos.log.segment.SegmentHeader;
import io.github.multipaxos.model.Boots;
import io.github.multipaxos.model.ClusterId;
import io.github.multipaxos.model.Identity;
import java.io.IOException;
import java.nio.file.NoSuchFileException;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Reads a log that may be damaged or in use: its identity, segments, frames and records. The
 * inspection does not modify or lock the log. Where possible, it skips damaged data and continues.
 * It uses 1 MiB of memory, or the size of the largest frame if that is more.
 */
public final class LogInspection {

  private final StorageDirectory directory;
  private final boolean inUse;
  private final LogFormats formats;

  private LogInspection(StorageDirectory directory, boolean inUse, LogFormats formats) {
    this.formats = formats;
    this.directory = directory;
    this.inUse = inUse;
  }

  /**
   * Returns an inspection of the log in {@code directory}.
   *
   * @param inUse whether a node may be writing to the log. If true, a frame at the end of the log
   *     that appears damaged is read again before it is reported
   */
  public static LogInspection of(StorageDirectory directory, boolean inUse) {
    return of(directory, inUse, LogFormats.CURRENT);
  }

  /** Returns an inspection of a log that has the given formats. */
  public static LogInspection of(StorageDirectory directory, boolean inUse, LogFormats formats) {
    return new LogInspection(directory, inUse, formats);
  }

  /**
   * Passes the content of the log to the visitor.
   *
   * @throws IOException if the directory cannot be read or contains no log
   */
  public void walk(LogVisitor visitor) throws IOException {
    checkIsLog();
    IdentityCopy identity = inspectIdentity(visitor);
    if (identity != null && identity.lastSegment() >= LogFormat.NO_RECORDS) {
      throw new IOException(
          directory
              + " has its records in a RecordStore of the application, which only the node can"
              + " read; start the node, which checks that store");
    }
    if (directory.list().contains(LogFormat.PEERS)) {
      PeersCopy peers = new DualCopyInspection<>(directory, formats.peers(), visitor).inspect();
      if (peers != null) {
        visitor.peers(peers);
      }
    }
    // List after reading the identity, or a segment created in between would appear to be missing.
    List<Long> numbers = DataDirectoryFiles.segmentsIn(directory.list());
    LogOwner owner = identity == null ? ownerOf(numbers) : identity.owner();
    if (owner != null) {
      Boots boots = identity == null ? Boots.NONE : identity.boots();
      visitor.identity(new Identity(owner.cluster(), owner.node(), owner.incarnation(), boots));
    }
    if (identity != null && formats.hasVoters()) {
      visitor.epoch(identity.epoch());
    }
    long first =
        identity != null ? identity.firstSegment() : numbers.isEmpty() ? 1 : numbers.get(0);
    long lastKnown = identity != null ? identity.lastSegment() : 0;
    walk(numbers.stream().filter(it -> it >= first).toList(), first, lastKnown, owner, visitor);
  }

  private @Nullable IdentityCopy inspectIdentity(LogVisitor visitor) throws IOException {
    if (directory.list().contains(LogFormat.IDENTITY)) {
      return new DualCopyInspection<>(directory, formats.identity(), visitor).inspect();
    }
    String path = directory.pathOf(LogFormat.IDENTITY);
    visitor.finding(
        LogFinding.damaged(path, "the file is missing, but there are segments")
            .withAdvice(
                "restore it from where the segments came from. If it cannot be restored, leave this"
                    + " node stopped: a member cannot continue with an empty directory"));
    return null;
  }

  /**
   * Checks that the directory contains a log.
   *
   * @throws IOException if it does not
   */
  public void checkIsLog() throws IOException {
    List<String> names = directory.list();
    if (!names.contains(LogFormat.IDENTITY) && DataDirectoryFiles.segmentsIn(names).isEmpty()) {
      throw new NoHistoryException(
          directory + " contains no log: it has neither an identity file nor segments");
    }
  }

  /**
   * Passes the snapshots to the visitor, and verifies their checksums.
   *
   * @throws IOException if the directory cannot be read or contains no log
   */
  public void walkSnapshots(LogVisitor visitor) throws IOException {
    checkIsLog();
    LogVisitor quiet = new LogVisitor() {}; // walk() reports identity file problems
    IdentityCopy identity = inspectIdentity(quiet);
    ClusterId cluster = identity == null ? null : identity.owner().cluster();
    new SnapshotInspection(directory, cluster, visitor).walk();
  }

  private void walk(
      List<Long> numbers, long first, long lastKnown, @Nullable LogOwner owner, LogVisitor visitor)
      throws IOException {
    long expected = first;
    long sequence = SegmentInspection.UNKNOWN;
    for (long number : numbers) {
      reportMissing(expected, number - 1, LogFinding.RESTART_WITHOUT, visitor);
      sequence = number == expected ? sequence : SegmentInspection.UNKNOWN;
      LogVisitor through =
          inUse
              ? new DeletedSegmentFilter(visitor, directory, LogFormat.segmentName(number))
              : visitor;
      sequence = walk(number, owner, sequence, through);
      expected = number + 1;
      if (!visitor.wantsMore()) {
        return;
      }
    }
    reportMissing(expected, lastKnown, Advice.RESTORE, visitor);
  }

  /**
   * Reports the segments from {@code first} to {@code through} as missing. The caller chooses the
   * advice for the operator, because a node can start without earlier segments, but not without its
   * last one.
   */
  private void reportMissing(long first, long through, String advice, LogVisitor visitor) {
    if (first > through) {
      return;
    }
    String problem =
        first == through
            ? "the file is missing, but is still needed"
            : "this file and the later ones up to segment "
                + through
                + " are missing, but are still needed";
    String path = directory.pathOf(LogFormat.segmentName(first));
    visitor.finding(LogFinding.damaged(path, problem).withAdvice(advice));
  }

  /**
   * Inspects one segment. Returns the sequence number expected for the first frame of the next
   * segment, or {@link SegmentInspection#UNKNOWN}.
   */
  private long walk(long number, @Nullable LogOwner owner, long sequence, LogVisitor visitor)
      throws IOException {
    String name = LogFormat.segmentName(number);
    String path = directory.pathOf(name);
    try (StorageFile file = directory.openFile(name)) {
      visitor.segment(path, file.size());
      UsableHeader usable =
          new SegmentHeaderInspection(file, path, visitor).inspect(owner, number, sequence);
      if (usable == null) {
        return SegmentInspection.UNKNOWN;
      }
      Context context = new Context(headerOf(number + 1, owner), usable.isOwn(), inUse, formats);
      SegmentInspection segment =
          new SegmentInspection(new Segment(usable.header(), file, path), context, visitor);
      segment.walk();
      if (visitor.wantsMore()) {
        if (usable.cut() != null) {
          visitor.finding(usable.cut());
        }
        segment.checkEnd();
      }
      return segment.nextSequence();
    } catch (NoSuchFileException e) {
      return SegmentInspection.UNKNOWN; // deleted since it was listed, so it is not needed any more
    }
  }

  private @Nullable LogOwner ownerOf(List<Long> numbers) {
    for (long number : numbers) {
      SegmentHeader header = headerOf(number, null);
      if (header != null) {
        return header.owner();
      }
    }
    return null;
  }

  /**
   * Returns the header of a segment; null if it is missing or damaged, or belongs to another
   * segment or log.
   */
  private @Nullable SegmentHeader headerOf(long number, @Nullable LogOwner owner) {
    String name = LogFormat.segmentName(number);
    try (StorageFile file = directory.openFile(name)) {
      SegmentHeader header = SegmentHeader.parse(file, directory.pathOf(name));
      boolean belongs = owner == null || header.owner().equals(owner);
      return belongs && header.segment() == number ? header : null;
    } catch (IOException e) {
      return null; // reported when that segment is inspected
    }
  }
}
