package io.github.multipaxos.testkit.disk;

import io.github.multipaxos.model.Bytes;
import io.github.multipaxos.node.handle.NodeHandle;
import io.github.multipaxos.testkit.simulation.RandomSource;
import io.github.multipaxos.testkit.simulation.engine.DrivenCluster;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** The node that loses power: its starts, its cuts, and the comparison of what it computes. */
final class Victim<C, R> implements AutoCloseable {

  static final int ID = 3;

  private final Subject<?, C, R> subject;
  private final DrivenCluster<C, R> nodes;
  private final Path directory;
  private final SharedFiles shared;
  private final Reference reference;
  private final List<String> events;
  private final Map<Bytes, Long> slotsByMark = new HashMap<>();
  private final Deque<Claim> unverified = new ArrayDeque<>();
  private @Nullable WiredStore<C, R> store;
  private @Nullable CutPoint lastCut;
  private boolean hidesMark;

  /** A slot that is compared later, because the reference may not have reached it yet. */
  private record Claim(WiredStore.SlotEnd end, String causeIfWrong) {}

  Victim(
      Subject<?, C, R> subject,
      DrivenCluster<C, R> nodes,
      Path directory,
      SharedFiles shared,
      Reference reference,
      List<String> events) {
    this.subject = subject;
    this.nodes = nodes;
    this.directory = directory;
    this.shared = shared;
    this.reference = reference;
    this.events = events;
  }

  WiredStore<C, R> store() {
    return Objects.requireNonNull(store, "the node is down");
  }

  boolean isCut() {
    return store().cut() != null;
  }

  Image image() throws IOException {
    return Image.of(directory, shared);
  }

  /** Makes the node restore its store at every start, until a restore is complete. */
  void hideMark() {
    hidesMark = true;
  }

  /** Starts the node on an image. The power fails again at the first of {@code armed}. */
  void start(Image image, List<CutPoint> armed) throws IOException {
    image.writeTo(directory);
    try {
      WiredStore<C, R> wired =
          new WiredStore<>(subject.create(directory), directory, shared, this::onSlotEnd);
      store = wired;
      wired.arm(armed, true);
      if (hidesMark) {
        wired.hideMark();
      }
      wired.start(nodes, ID, subject.codec(), it -> it.config(SlowTicks.config(0)));
      onStarted(wired);
    } catch (IOException | RuntimeException e) {
      if (store == null || !isCut()) {
        throw failure("the node does not start", e);
      }
    }
  }

  private void onStarted(WiredStore<C, R> wired) {
    Optional<Bytes> mark = wired.openedAt();
    Long slot = mark.map(slotsByMark::get).orElse(null);
    if (wired.restores() > 0 || slot == null) {
      hidesMark = false;
      events.add("the node starts and restores the store");
      return;
    }
    boolean isAhead = slot > NodeHandle.of(nodes.node(ID)).status().chosenSlot();
    events.add(
        "the node starts and keeps the store, whose mark is of slot "
            + slot
            + (isAhead ? ", ahead of the log" : ""));
    unverified.add(
        new Claim(
            new WiredStore.SlotEnd(slot, mark.get(), List.of(), wired.instance().digest()),
            lastCut == CutPoint.BETWEEN_COMMANDS || lastCut == CutPoint.BEFORE_END_SLOT
                ? "apply() writes effects before endSlot() writes the mark; collect them, and write"
                    + " both in one atomic write"
                : "the mark is written apart from the effects, or open() does not load the state of"
                    + " the mark that it returns"));
  }

  private void onSlotEnd(WiredStore.SlotEnd end) {
    slotsByMark.put(end.mark(), end.slot());
    unverified.add(
        new Claim(
            end,
            end.results().isEmpty()
                ? "restoreFrom() leaves old content, in files or in memory, or linkInto() does not"
                    + " provide the effects of all commands"
                : "a part of the state that the digest does not show has been lost or kept wrongly"
                    + " by the last start or restore"));
  }

  /** Throws if the node has computed something wrong or has failed. */
  void verify() throws IOException {
    for (Claim claim = unverified.poll(); claim != null; claim = unverified.poll()) {
      Optional<String> difference = reference.differenceOf(claim.end);
      if (difference.isPresent()) {
        shared.requireUnchanged();
        throw new Defect(difference.get(), claim.causeIfWrong);
      }
    }
    if (store().thrown() != null
        || (!isCut() && NodeHandle.of(nodes.node(ID)).status().failure().isPresent())) {
      throw failure("the node fails", null);
    }
  }

  private Defect failure(String what, @Nullable Exception caught) throws IOException {
    shared.requireUnchanged();
    Exception thrown = store == null || store.thrown() == null ? caught : store.thrown();
    if (thrown instanceof Defect defect) {
      return defect;
    }
    return new Defect(
        what
            + ": "
            + (thrown == null
                ? NodeHandle.of(nodes.node(ID)).status().failure().orElseThrow()
                : thrown),
        lastCut == CutPoint.WITHIN_RESTORE
            ? "the store does not survive an interrupted restoreFrom(). The factory, open() and"
                + " restoreFrom() must accept any files; open() returns nothing if they are damaged"
            : "the store cannot work with the files that a power cut or a snapshot has left",
        thrown);
  }

  /** Ends the node at the cut that it has reached, and returns what is left of the store. */
  Image afterCut(String occasion, RandomSource random) throws IOException {
    WiredStore.Cut cut = Objects.requireNonNull(store().cut());
    stop(cut.point() + occasion);
    lastCut = cut.point();
    return PartialWrites.leftBy(cut, this::probe, random);
  }

  /** Cuts the power now, between two calls. */
  void stop(String when) throws IOException {
    verify();
    events.add("the power fails " + when);
    lastCut = null;
    close();
    shared.requireUnchanged();
  }

  private PartialWrites.Opened probe(Image image) throws IOException {
    image.writeTo(directory);
    try (Subject.Instance<C, R> probed = subject.create(directory)) {
      Optional<Bytes> mark = probed.store().open().map(Bytes::wrap);
      Long slot = mark.map(slotsByMark::get).orElse(null);
      if (slot == null || !probed.holdsWholeState()) {
        return PartialWrites.Opened.TO_RESTORE;
      }
      WiredStore.SlotEnd end = new WiredStore.SlotEnd(slot, mark.get(), List.of(), probed.digest());
      return reference.differenceOf(end).isEmpty()
          ? PartialWrites.Opened.EXACT
          : PartialWrites.Opened.WRONG;
    } catch (IOException | RuntimeException e) {
      return PartialWrites.Opened.WRONG; // the store may never produce this image
    }
  }

  @Override
  public void close() {
    WiredStore<C, R> ended = store;
    store = null;
    nodes.cutPower(ID);
    if (ended != null) {
      ended.instance().close();
    }
  }
}
