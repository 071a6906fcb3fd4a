package io.github.multipaxos.testkit.simulation.suite;

import io.github.multipaxos.Moment;
import io.github.multipaxos.Snapshot;
import io.github.multipaxos.session.OwningStateMachine;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.util.TreeSet;

/**
 * A state machine that throws if the same command is applied twice, which detects every retry that
 * is applied. It numbers its results, so a result that was computed again differs from the
 * original.
 */
final class DuplicateDetector implements OwningStateMachine<String, String> {

  private final TreeSet<String> effects = new TreeSet<>();

  @Override
  public String apply(String effect, Moment at) {
    if (!effects.add(effect)) {
      throw new IllegalStateException("the effect " + effect + " is applied twice");
    }
    return effect + " is effect " + effects.size();
  }

  @Override
  public Snapshot snapshot() {
    TreeSet<String> copy = new TreeSet<>(effects);
    return out -> {
      DataOutputStream data = new DataOutputStream(out);
      data.writeInt(copy.size());
      for (String effect : copy) {
        data.writeUTF(effect);
      }
    };
  }

  @Override
  public void restore(InputStream in) throws IOException {
    effects.clear();
    DataInputStream data = new DataInputStream(in);
    for (int left = data.readInt(); left > 0; left--) {
      effects.add(data.readUTF());
    }
  }

  @Override
  public long digest() {
    return effects.hashCode();
  }
}
