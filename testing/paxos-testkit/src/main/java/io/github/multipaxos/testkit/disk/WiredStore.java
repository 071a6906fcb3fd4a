package io.github.multipaxos.testkit.disk;

import io.github.multipaxos.Codec;
import io.github.multipaxos.DiskState;
import io.github.multipaxos.Moment;
import io.github.multipaxos.PaxosNode;
import io.github.multipaxos.Snapshot;
import io.github.multipaxos.StateMachine;
import io.github.multipaxos.model.Bytes;
import io.github.multipaxos.testkit.simulation.engine.DrivenCluster;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * Stands between a node and the application's code from one start to the next. Reports each slot,
 * and cuts the power at an armed point: takes an image, and passes on no further call.
 */
final class WiredStore<C, R> implements StateMachine<C, R>, DiskState {

  /** The state at the end of a slot. It has no results after a restore. */
  record SlotEnd(long slot, Bytes mark, List<@Nullable Object> results, @Nullable Object digest) {}

  /** A power cut. The two images differ only if it fell within a call. */
  record Cut(CutPoint point, Image before, Image after) {}

  private final Subject.Instance<C, R> instance;
  private final Path directory;
  private final SharedFiles shared;
  private final Consumer<SlotEnd> slotEnds;
  private final Set<CutPoint> armed = EnumSet.noneOf(CutPoint.class);
  private List<@Nullable Object> results = new ArrayList<>();
  private boolean flushesBeforeCut;
  private boolean hidesMark;
  private int restores;
  private Optional<byte[]> openedAt = Optional.empty();
  private @Nullable Cut cut;
  private @Nullable Exception thrown;

  WiredStore(
      Subject.Instance<C, R> instance,
      Path directory,
      SharedFiles shared,
      Consumer<SlotEnd> slotEnds) {
    this.instance = instance;
    this.directory = directory;
    this.shared = shared;
    this.slotEnds = slotEnds;
  }

  /**
   * Has the power fail at the first of these points that is reached.
   *
   * @param flushes whether a flush precedes a cut in a slot, which brings buffered writes to light
   */
  void arm(Collection<CutPoint> points, boolean flushes) {
    armed.addAll(points);
    flushesBeforeCut = flushes;
  }

  /** Makes the node restore the store, as it does after finding a damaged snapshot. */
  void hideMark() {
    hidesMark = true;
  }

  Subject.Instance<C, R> instance() {
    return instance;
  }

  /** Starts a node with this store, which takes no further step once the power is cut. */
  void start(
      DrivenCluster<C, R> nodes,
      int id,
      Codec<C> codec,
      UnaryOperator<PaxosNode.Builder<C, R>> options)
      throws IOException {
    try {
      nodes.start(id, options.apply(PaxosNode.builder(this, codec).diskState(this)));
    } catch (UncheckedIOException e) {
      throw e.getCause();
    }
    nodes.process(id).haltIf(() -> cut != null, () -> {});
  }

  @Nullable Cut cut() {
    return cut;
  }

  int restores() {
    return restores;
  }

  /** Returns the mark that the node has received from {@link #open}. */
  Optional<Bytes> openedAt() {
    return openedAt.map(Bytes::wrap);
  }

  /** Returns the first exception of the application's code, which the node may only have logged. */
  @Nullable Exception thrown() {
    return thrown;
  }

  private interface Call {
    void run() throws IOException;
  }

  private void call(Call call) throws IOException {
    requirePower();
    try {
      call.run();
    } catch (IOException | RuntimeException e) {
      thrown = thrown == null && cut == null ? e : thrown;
      throw e;
    }
  }

  private void requirePower() throws IOException {
    if (cut != null) {
      throw new IOException("the power is cut");
    }
  }

  private void reach(CutPoint point) throws IOException {
    if (armed.contains(point)) {
      if (flushesBeforeCut && CutPoint.OF_SLOT.contains(point)) {
        instance.store().flush();
      }
      Image image = Image.of(directory, shared);
      cut = new Cut(point, image, image);
      requirePower();
    }
  }

  private void around(CutPoint before, CutPoint within, CutPoint after, Call call)
      throws IOException {
    reach(before);
    Image earlier = armed.contains(within) ? Image.of(directory, shared) : null;
    call.run();
    if (earlier != null) {
      cut = new Cut(within, earlier, Image.of(directory, shared));
      requirePower();
    }
    reach(after);
  }

  @Override
  @SuppressWarnings("unchecked") // the list ends with the result of this command
  public R apply(C command, Moment at) {
    try {
      call(
          () -> {
            if (!results.isEmpty()) {
              reach(CutPoint.BETWEEN_COMMANDS);
            }
            results.add(instance.machine().apply(command, at));
          });
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    return (R) results.get(results.size() - 1);
  }

  @Override
  public void endSlot(long slot, byte[] mark) throws IOException {
    Call end =
        () -> {
          Bytes given = Bytes.wrap(mark.clone());
          instance.store().endSlot(slot, mark);
          slotEnds.accept(new SlotEnd(slot, given, results, instance.digest()));
          results = new ArrayList<>();
        };
    call(
        results.isEmpty()
            ? end
            : () ->
                around(
                    CutPoint.BEFORE_END_SLOT,
                    CutPoint.WITHIN_END_SLOT,
                    CutPoint.AFTER_END_SLOT,
                    end));
  }

  @Override
  public Optional<Path> ownDirectory() {
    return instance.store().ownDirectory();
  }

  @Override
  public void linkInto(Path target) throws IOException {
    if (restores == 0 && openedAt.isEmpty()) {
      return; // a first start looks for earlier files: there are none, and a new store may throw
    }
    Call link =
        () -> {
          instance.store().linkInto(target);
          shared.add(target, "linkInto()");
        };
    call(() -> around(CutPoint.BEFORE_LINK, CutPoint.WITHIN_LINK, CutPoint.AFTER_LINK, link));
  }

  @Override
  public void restoreFrom(Path source) throws IOException {
    Call restore =
        () -> {
          shared.add(source, "restoreFrom()");
          instance.store().restoreFrom(source);
        };
    call(
        () ->
            around(
                CutPoint.BEFORE_RESTORE, CutPoint.WITHIN_RESTORE, CutPoint.AFTER_RESTORE, restore));
    restores++;
  }

  @Override
  public Optional<byte[]> open() throws IOException {
    call(() -> openedAt = instance.store().open().filter(mark -> !hidesMark));
    return openedAt;
  }

  @Override
  public void verify(Path files, Set<String> names) throws IOException {
    call(() -> instance.store().verify(files, names));
  }

  @Override
  public void flush() throws IOException {
    call(instance.store()::flush);
  }

  @Override
  public Snapshot snapshot() {
    return instance.machine().snapshot();
  }

  @Override
  public void restore(InputStream in) throws IOException {
    call(() -> instance.machine().restore(in));
  }

  @Override
  public StateMachine<?, ?> innermost() {
    return instance.isWrapped() ? instance.machine().innermost() : this;
  }

  @Override
  public long digest() {
    return instance.machine().digest();
  }

  @Override
  public int digestVersion() {
    return instance.machine().digestVersion();
  }

  @Override
  public int digestOnlyVersion() {
    return instance.machine().digestOnlyVersion();
  }

  @Override
  public int newestCommandVersion() {
    return instance.machine().newestCommandVersion();
  }
}
