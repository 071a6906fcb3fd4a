package io.github.multipaxos.testkit.erase;

import io.github.multipaxos.Moment;
import io.github.multipaxos.Snapshot;
import io.github.multipaxos.StateMachine;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Keeps a text for each key. The command {@code key=text} writes one, and {@code key=} deletes it.
 */
class Notes implements StateMachine<String, Integer> {

  final SortedMap<String, String> texts = new TreeMap<>();

  @Override
  public Integer apply(String command, Moment at) {
    String[] parts = command.split("=", 2);
    if (parts[1].isEmpty()) {
      texts.remove(parts[0]);
    } else {
      texts.put(parts[0], parts[1]);
    }
    return texts.size();
  }

  @Override
  public long digest() {
    return texts.hashCode();
  }

  @Override
  public Snapshot snapshot() {
    SortedMap<String, String> copy = new TreeMap<>(texts);
    return out -> {
      DataOutputStream data = new DataOutputStream(out);
      data.writeInt(copy.size());
      for (var entry : copy.entrySet()) {
        data.writeUTF(entry.getKey());
        data.writeUTF(entry.getValue());
      }
    };
  }

  @Override
  public void restore(InputStream in) throws IOException {
    texts.clear();
    DataInputStream data = new DataInputStream(in);
    for (int left = data.readInt(); left > 0; left--) {
      texts.put(data.readUTF(), data.readUTF());
    }
  }
}
