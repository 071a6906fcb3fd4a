package io.github.multipaxos.benchmarks.limit;

import io.github.multipaxos.benchmarks.system.Driver;
import io.github.multipaxos.benchmarks.system.ReplicaAdapter;
import io.github.multipaxos.benchmarks.system.ReplicaPlacement;
import io.github.multipaxos.benchmarks.system.Workload;
import io.netty.buffer.ByteBuf;
import io.netty.channel.Channel;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import java.io.IOException;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.jspecify.annotations.Nullable;

/** A replica of the reference system. Replica 1 is always the leader. */
final class LimitReplica implements ReplicaAdapter {

  private final ReplicaPlacement placement;
  private final Sockets sockets;
  private final RecycledFile file;
  private final List<Channel> followers = new CopyOnWriteArrayList<>();
  private volatile @Nullable LimitLeader leader;

  private LimitReplica(ReplicaPlacement placement, RecycledFile file) {
    this.placement = placement;
    this.file = file;
    this.sockets = new Sockets("limit-" + placement.id());
  }

  static LimitReplica start(ReplicaPlacement placement, long fileBytes) throws IOException {
    RecycledFile file =
        RecycledFile.open(
            placement.keptDirectory().resolve("recycled.dat"), fileBytes, placement.durability());
    LimitReplica replica = new LimitReplica(placement, file);
    if (placement.id() == 1) {
      replica.dialFollowers();
    } else {
      replica.sockets.listen(placement.port(placement.id()), () -> new LimitFollower(file));
    }
    return replica;
  }

  private void dialFollowers() {
    for (int follower = 2; follower <= placement.replicas(); follower++) {
      sockets.dial(placement.port(follower), Acknowledgements::new);
    }
  }

  @Override
  public boolean leads() {
    return placement.id() == 1 && followers.size() == placement.replicas() - 1;
  }

  @Override
  public Driver driver(Workload workload) {
    if (!leads()) {
      throw new IllegalStateException(
          "limit accepts operations only at replica 1, after all followers have connected");
    }
    LimitLeader next = new LimitLeader(sockets.loop(), file, followers, workload);
    LimitLeader last = leader;
    if (last != null) {
      next.beginAt(last.sentBytes());
    }
    leader = next;
    return next;
  }

  /** Reads acknowledgements of a follower: the number of durable bytes, as eight bytes each. */
  private final class Acknowledgements extends ChannelInboundHandlerAdapter {
    private int follower;
    private long value;
    private int have;

    @Override
    public void channelActive(ChannelHandlerContext context) {
      follower = followers.size();
      followers.add(context.channel());
    }

    @Override
    public void channelRead(ChannelHandlerContext context, Object message) {
      ByteBuf bytes = (ByteBuf) message;
      while (bytes.isReadable()) {
        value = value << Byte.SIZE | bytes.readUnsignedByte();
        if (++have == Long.BYTES) {
          have = 0;
          acknowledge(follower, value);
        }
      }
      bytes.release();
    }

    @Override
    public void channelWritabilityChanged(ChannelHandlerContext context) {
      LimitLeader current = leader;
      if (current != null) {
        current.scheduleSend();
      }
    }

    private void acknowledge(int from, long durableBytes) {
      LimitLeader current = leader;
      if (current != null) {
        current.acknowledged(from, durableBytes);
      }
    }
  }

  @Override
  public void close() {
    sockets.close();
    try {
      file.close();
    } catch (IOException e) {
      System.err.println("limit: cannot close the data file: " + e.getMessage());
    }
  }
}
