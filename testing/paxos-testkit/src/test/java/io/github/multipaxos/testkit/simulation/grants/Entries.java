package io.github.multipaxos.testkit.simulation.grants;

import io.github.multipaxos.Moment;
import io.github.multipaxos.Snapshot;
import io.github.multipaxos.StateMachine;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.util.ArrayList;
import java.util.List;

/** Keeps each command with its slot, and answers with their number. */
final class Entries implements StateMachine<String, Integer> {

  record Entry(long slot, String command) {}

  private final List<Entry> entries = new ArrayList<>();

  List<Entry> all() {
    return List.copyOf(entries);
  }

  @Override
  public Integer apply(String command, Moment at) {
    entries.add(new Entry(at.slot(), command));
    return entries.size();
  }

  @Override
  public Snapshot snapshot() {
    List<Entry> captured = all();
    return stream -> {
      var out = new DataOutputStream(stream);
      out.writeInt(captured.size());
      for (Entry entry : captured) {
        out.writeLong(entry.slot);
        out.writeUTF(entry.command);
      }
    };
  }

  @Override
  public void restore(InputStream stream) throws IOException {
    var in = new DataInputStream(stream);
    entries.clear();
    for (int left = in.readInt(); left > 0; left--) {
      entries.add(new Entry(in.readLong(), in.readUTF()));
    }
  }
}
