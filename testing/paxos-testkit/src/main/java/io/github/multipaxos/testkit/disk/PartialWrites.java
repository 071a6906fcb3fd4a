package io.github.multipaxos.testkit.disk;

import io.github.multipaxos.testkit.simulation.RandomSource;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/**
 * Composes what a power cut within a call may leave, from the images before and after the call.
 *
 * <p>The order of the store's writes is unknown. So this class searches for an order in which every
 * step leaves the state of a mark. It blames the store only if there is none, and some step leaves
 * a wrong state.
 */
final class PartialWrites {

  private static final int MAX_PROBES = 16;

  /** What a store makes of an image. */
  enum Opened {
    /** It has precisely the state of its mark. */
    EXACT,
    /** The node would restore it, for instance because it reports damage. */
    TO_RESTORE,
    /** It throws, or has another state than that of its mark. */
    WRONG
  }

  /** Opens a store on an image. */
  interface Probe {
    Opened open(Image image) throws IOException;
  }

  private final Image before;
  private final Image after;
  private final Probe probe;
  private final RandomSource random;
  private final List<Image> harmless = new ArrayList<>();
  private int probes;
  private boolean hasSeenWrong;

  private PartialWrites(WiredStore.Cut cut, Probe probe, RandomSource random) {
    this.before = cut.before();
    this.after = cut.after();
    this.probe = probe;
    this.random = random;
  }

  /** Returns the image on which the node restarts after a cut. */
  static Image leftBy(WiredStore.Cut cut, Probe probe, RandomSource random) throws IOException {
    PartialWrites writes = new PartialWrites(cut, probe, random);
    return switch (cut.point()) {
      case WITHIN_RESTORE -> writes.ofRestore();
      case WITHIN_END_SLOT, WITHIN_LINK -> writes.ofAtomicWrite();
      default -> cut.after();
    };
  }

  /** A restore need not be atomic, because the node repeats it. */
  private Image ofRestore() {
    return switch (random.below(3)) {
      case 0 -> before.thinned(after, random);
      case 1 -> after.thinned(before, random);
      default -> after.thinned(before, random).halfCopied(before, random);
    };
  }

  private Image ofAtomicWrite() throws IOException {
    List<Path> changes = before.changesTo(after);
    if (changes.size() < 2) {
      return changes.isEmpty() ? after : ofOneFile(changes.get(0));
    }

    // A name that is gone may have been renamed, which changes two names at once.
    if (!findOrder(before, changes)
        && hasSeenWrong
        && probes < MAX_PROBES
        && changes.stream().allMatch(after::has)) {
      throw new Defect(
          "the call changes %s, and no order of these changes is safe from a cut"
              .formatted(changes),
          "the mark is written apart from the effects; write both in one atomic write");
    }
    return harmless.isEmpty() ? before : random.pick(harmless);
  }

  private Image ofOneFile(Path file) throws IOException {
    int appended = before.appendedTo(file, after);
    if (appended < 2) {
      return before;
    }
    // Without its last byte, an append lacks precisely its last record.
    Image lastTorn = after.shortened(file, 1);
    return probe.open(lastTorn) != Opened.WRONG
        ? after.shortened(file, (int) random.between(1, appended - 1))
        : lastTorn;
  }

  private boolean findOrder(Image from, List<Path> changes) throws IOException {
    if (changes.size() == 1) {
      return true;
    }
    for (int i = 0; i < changes.size() && probes < MAX_PROBES; i++) {
      List<Path> rest = new ArrayList<>(changes);
      Image next = from.with(rest.remove(i), after);
      probes++;
      Opened opened = probe.open(next);
      if (opened == Opened.WRONG) {
        hasSeenWrong = true;
      } else {
        harmless.add(next);
      }
      if (opened == Opened.EXACT && findOrder(next, rest)) {
        return true;
      }
    }
    return false;
  }
}
