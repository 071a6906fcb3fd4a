package io.github.multipaxos.node.state;

import io.github.multipaxos.Codec;
import io.github.multipaxos.Moment;
import io.github.multipaxos.PaxosConfig;
import io.github.multipaxos.Snapshot;
import io.github.multipaxos.StateMachine;
import io.github.multipaxos.model.ClusterId;
import io.github.multipaxos.model.Members;
import io.github.multipaxos.model.NodeId;
import io.github.multipaxos.node.DeafTransport;
import io.github.multipaxos.node.HeldLog;
import io.github.multipaxos.node.base.NodeSettings;
import io.github.multipaxos.node.base.TimeSource;
import io.github.multipaxos.node.base.UserCode;
import io.github.multipaxos.node.replicated.ReplicatedState;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.util.ArrayList;
import java.util.List;

/** A state machine that stores its commands, line by line. */
public final class Pages implements StateMachine<String, String> {

  private List<String> lines = new ArrayList<>();

  List<String> lines() {
    return lines;
  }

  @Override
  public String apply(String command, Moment at) {
    lines.add(command);
    return command + "@" + at.slot();
  }

  @Override
  public Snapshot snapshot() {
    List<String> copy = List.copyOf(lines);
    return out -> {
      DataOutputStream data = new DataOutputStream(out);
      data.writeInt(copy.size());
      for (String line : copy) {
        data.writeUTF(line);
      }
    };
  }

  @Override
  public void restore(InputStream in) throws IOException {
    DataInputStream data = new DataInputStream(in);
    List<String> read = new ArrayList<>();
    for (int left = data.readInt(); left > 0; left--) {
      read.add(data.readUTF());
    }
    lines = read;
  }

  /** Returns the settings of a node of these members that runs this state machine. */
  public NodeSettings<String, String> settings(String members) {
    return settings(members, this);
  }

  /** Returns the settings of a node of these members that runs the given state machine. */
  static <R> NodeSettings<String, R> settings(String members, StateMachine<String, R> machine) {
    return settings(members, machine, Codec.strings());
  }

  public static <R> NodeSettings<String, R> settings(
      String members, StateMachine<String, R> machine, Codec<String> codec) {
    return new NodeSettings<>(
        new ClusterId("pages"),
        NodeId.of(1),
        Members.parse(members),
        false,
        machine,
        codec,
        new HeldLog(),
        new DeafTransport(),
        PaxosConfig.defaults(),
        event -> {},
        TimeSource.SYSTEM);
  }

  /** Returns the state of a node with these settings that has applied nothing. */
  public static <R> ReplicatedState<String, R> stateOf(NodeSettings<String, R> settings) {
    return new ReplicatedState<>(settings, new UserCode(settings), settings.firstConfiguration());
  }
}
