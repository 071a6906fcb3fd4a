package io.github.multipaxos.log.inspect;

import io.github.multipaxos.log.file.StorageDirectory;
import io.github.multipaxos.log.file.StorageFile;
import io.github.multipaxos.log.format.UnsupportedFormatException;
import io.github.multipaxos.log.identity.DualCopyFile;
import java.io.IOException;
import org.jspecify.annotations.Nullable;

/**
 * Reads both copies of a {@link DualCopyFile} for {@link LogInspection}, reports damaged ones, and
 * returns the newest intact one.
 *
 * @param <C> the type of a copy
 */
final class DualCopyInspection<C extends DualCopyFile.Copy> {

  private static final int MAX_ATTEMPTS = 3; // the running log may be writing a copy
  private static final String OTHER_COPY_INTACT =
      "check the disk. Nothing is lost: the other copy is intact, and the node rewrites this one"
          + " when it starts";

  private final StorageDirectory directory;
  private final DualCopyFile.Layout<C> layout;
  private final String path;
  private final LogVisitor visitor;

  DualCopyInspection(
      StorageDirectory directory, DualCopyFile.Layout<C> layout, LogVisitor visitor) {
    this.directory = directory;
    this.layout = layout;
    this.path = directory.pathOf(layout.name());
    this.visitor = visitor;
  }

  /** Returns the newest intact copy; null if both are damaged. */
  @Nullable C inspect() throws IOException {
    try (StorageFile file = directory.openFile(layout.name())) {
      return newest(inspect(file, 0), inspect(file, 1));
    }
  }

  private Inspected<C> inspect(StorageFile file, int number) {
    Inspected<C> copy = read(file, number);
    for (int attempt = 1; attempt < MAX_ATTEMPTS && copy.content() == null; attempt++) {
      copy = read(file, number);
    }
    return copy;
  }

  private Inspected<C> read(StorageFile file, int number) {
    long offset = layout.offset(number);
    int bytes = layout.copyBytes();
    String what = "this copy of " + layout.content() + " ";
    try {
      C content = layout.reader().read(path, file, number);
      return new Inspected<>(content, LogFinding.damaged(path, offset, bytes, what + "is damaged"));
    } catch (UnsupportedFormatException e) {
      return new Inspected<>(null, LogFinding.unreadable(path, offset, bytes, e.problem()));
    } catch (IOException e) {
      String problem = what + "cannot be read (" + e.getMessage() + ")";
      return new Inspected<>(null, LogFinding.damaged(path, offset, bytes, problem));
    }
  }

  /**
   * A copy that was read.
   *
   * @param content the content; null if it is damaged
   * @param finding the problem to report if it is damaged
   */
  private record Inspected<C>(@Nullable C content, LogFinding finding) {}

  private @Nullable C newest(Inspected<C> first, Inspected<C> second) {
    C one = first.content();
    C other = second.content();
    if (one == null) {
      report(first.finding(), other != null);
    }
    if (other == null) {
      report(second.finding(), one != null);
    }
    if (one == null || other == null) {
      return one == null ? other : one;
    }
    return one.generation() >= other.generation() ? one : other;
  }

  private void report(LogFinding finding, boolean isOtherIntact) {
    boolean isDamaged = finding.kind() == LogFinding.Kind.DAMAGED;
    String advice = isOtherIntact ? OTHER_COPY_INTACT : layout.remedy();
    visitor.finding(isOtherIntact || isDamaged ? finding.withAdvice(advice) : finding);
  }
}
