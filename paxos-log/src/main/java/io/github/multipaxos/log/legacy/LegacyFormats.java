package io.github.multipaxos.log.legacy;

import io.github.multipaxos.log.file.StorageDirectory;
import io.github.multipaxos.log.file.StorageFile;
import io.github.multipaxos.log.identity.DualCopyFile.CopyReader;
import io.github.multipaxos.log.identity.DualCopyFile.Layout;
import io.github.multipaxos.log.identity.IdentityFile;
import io.github.multipaxos.log.identity.PeersFile;
import io.github.multipaxos.log.inspect.LogFormats;
import java.io.IOException;

/** Recognizes a data directory of commit 21edcbc, and supplies the decoders for it. */
public final class LegacyFormats {

  /** The formats that commit 21edcbc wrote. */
  public static final LogFormats FORMATS =
      new LogFormats(
          readBy(IdentityFile.LAYOUT, LegacyIdentity::read),
          false,
          readBy(PeersFile.LAYOUT, LegacyPeers::read),
          LegacyRecords.VERSION,
          LegacyRecords.VERSION,
          LegacyRecords::read);

  private LegacyFormats() {}

  private static <C> Layout<C> readBy(Layout<C> now, CopyReader<C> reader) {
    return new Layout<>(
        now.name(), now.content(), now.distanceBytes(), now.reservedBytes(), now.remedy(), reader);
  }

  /**
   * Returns whether commit 21edcbc wrote the directory. The identity file decides; if that is lost,
   * the peers file does.
   */
  public static boolean isIn(StorageDirectory directory) throws IOException {
    return hasIntactCopy(directory, FORMATS.identity())
        || (!hasIntactCopy(directory, LogFormats.CURRENT.identity())
            && hasIntactCopy(directory, FORMATS.peers()));
  }

  private static boolean hasIntactCopy(StorageDirectory directory, Layout<?> layout)
      throws IOException {
    return directory.list().contains(layout.name())
        && (isIntact(directory, layout, 0) || isIntact(directory, layout, 1));
  }

  private static boolean isIntact(StorageDirectory directory, Layout<?> layout, int copy) {
    try (StorageFile file = directory.openFile(layout.name())) {
      return layout.reader().read(directory.pathOf(layout.name()), file, copy) != null;
    } catch (IOException e) {
      return false; // another format, or an error that the inspection reports
    }
  }
}
