package io.github.multipaxos.commit;

import java.util.Objects;
import java.util.Set;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Supplier;
import javax.transaction.xa.XAException;
import javax.transaction.xa.XAResource;
import org.jspecify.annotations.Nullable;

/** A resource of which only its {@link XAResource} is known, so that its name is its identity. */
final class PlainResource implements Resource {

  /** About a minute of scans. */
  private static final int MAX_FAILURES = 128;

  private final String name;
  private final String identity;
  private final Supplier<? extends XAResource> supplier;
  private final AtomicReference<@Nullable XAResource> spare = new AtomicReference<>();
  private final AtomicInteger failures = new AtomicInteger();

  private record PlainLink(XAResource xa, String identity) implements Link {
    @Override
    public boolean needsProofOfPrepare() {
      return xa.getClass().getName().startsWith("org.postgresql.");
    }
  }

  PlainResource(String name, Supplier<? extends XAResource> supplier) {
    this.name = name;
    this.identity = Link.identityOf("name " + name);
    this.supplier = supplier;
  }

  @Override
  public String name() {
    return name;
  }

  @Override
  public Link take() {
    return new PlainLink(supply(), identity);
  }

  private XAResource supply() {
    return Objects.requireNonNull(supplier.get(), "the supplier returned null");
  }

  /**
   * Nothing closes what the supplier opens, such as a session of JMS. So scans share one, and ask
   * for another after the first, second, fourth, … failure in a row.
   */
  @Override
  public Link takeForScan() {
    XAResource kept = spare.getAndSet(null);
    return new ScanLink(kept == null ? supply() : kept);
  }

  private final class ScanLink implements Link {
    private final XAResource xa;
    private boolean isSpent;

    ScanLink(XAResource xa) {
      this.xa = xa;
    }

    @Override
    public XAResource xa() {
      return xa;
    }

    @Override
    public String identity() {
      return identity;
    }

    @Override
    public Set<BranchId> scan() throws XAException {
      try {
        Set<BranchId> found = Link.super.scan();
        failures.set(0);
        return found;
      } catch (XAException | RuntimeException e) {
        int count = failures.incrementAndGet();
        isSpent = Integer.bitCount(count) == 1 || count % MAX_FAILURES == 0;
        throw e;
      }
    }

    @Override
    public void release(boolean isSound) {
      if (!isSpent) {
        spare.set(xa);
      }
    }
  }
}
