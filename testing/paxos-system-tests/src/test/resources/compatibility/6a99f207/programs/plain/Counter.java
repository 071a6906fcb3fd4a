import io.github.multipaxos.*;
import java.io.*;

/** A running total that is replicated to every node. */
final class Counter implements StateMachine<Long, Long> {
  private long total;

  @Override
  public Long apply(Long amount, Moment at) {
    return total += amount;
  }

  @Override
  public long digest() { // optional: nodes compare it, and a node whose state differs stops
    return total;
  }

  @Override
  public Snapshot snapshot() {
    long captured = total;
    return out -> new DataOutputStream(out).writeLong(captured);
  }

  @Override
  public void restore(InputStream in) throws IOException {
    total = new DataInputStream(in).readLong();
  }

  long total() {
    return total;
  }
}
