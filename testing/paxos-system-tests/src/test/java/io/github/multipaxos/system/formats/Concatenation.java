package io.github.multipaxos.system.formats;

import io.github.multipaxos.Moment;
import io.github.multipaxos.Snapshot;
import io.github.multipaxos.StateMachine;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;

/** The application inside the samples of snapshots: it appends each command to a text. */
public final class Concatenation implements StateMachine<String, String> {

  private String text = "";

  @Override
  public String apply(String command, Moment at) {
    text += command;
    return text;
  }

  @Override
  public long digest() {
    return text.hashCode();
  }

  @Override
  public int digestVersion() {
    return 3;
  }

  @Override
  public int newestCommandVersion() {
    return 7;
  }

  @Override
  public Snapshot snapshot() {
    byte[] captured = text.getBytes(StandardCharsets.UTF_8);
    return out -> out.write(captured);
  }

  @Override
  public void restore(InputStream in) throws IOException {
    text = new String(in.readAllBytes(), StandardCharsets.UTF_8);
  }

  @Override
  public String toString() {
    return text;
  }
}
