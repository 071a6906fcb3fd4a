package io.github.multipaxos.system.compatibility;

import io.github.multipaxos.Codec;
import io.github.multipaxos.Moment;
import io.github.multipaxos.PaxosConfig;
import io.github.multipaxos.PaxosNode;
import io.github.multipaxos.Snapshot;
import io.github.multipaxos.StateMachine;
import io.github.multipaxos.host.PaxosHost;
import io.github.multipaxos.log.FileLog;
import io.github.multipaxos.log.FileLogOptions;
import io.github.multipaxos.transport.netty.NettyOptions;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Path;
import java.time.Duration;

/** Builds nodes for tests that look at the form of the answers, not at the state. */
final class Nodes {

  /** A founder listens for five of these delays before it serves. */
  static final NettyOptions EAGER =
      NettyOptions.builder().maxReconnect(Duration.ofMillis(50)).build();

  private Nodes() {}

  /** Returns a builder that lacks the id, the members and the transport. */
  static PaxosNode.Builder<Long, Long> in(Path data, int commandVersion) {
    return PaxosNode.builder(new Echo(commandVersion), Codec.longs())
        .log(FileLog.in(data, FileLogOptions.DEFAULT.withSegmentBytes(1 << 20)))
        .config(PaxosConfig.builder().operationTimeout(Duration.ofMinutes(1)).build());
  }

  /** Returns a builder for a group of a host. */
  static PaxosNode.Builder<Long, Long> on(PaxosHost host, String group) {
    PaxosNode.Builder<Long, Long> node = PaxosNode.builder(new Echo(1), Codec.longs());
    host.group(group).accept(node);
    return node;
  }

  /** Has no state, and a snapshot that is sent in several parts. */
  private record Echo(int newestCommandVersion) implements StateMachine<Long, Long> {
    @Override
    public Long apply(Long command, Moment at) {
      return command;
    }

    @Override
    public Snapshot snapshot() {
      return out -> out.write(new byte[2 << 20]);
    }

    @Override
    public void restore(InputStream in) throws IOException {
      in.skipNBytes(2 << 20);
    }
  }
}
