package io.github.multipaxos.client.remote;

import com.google.protobuf.ByteString;
import io.github.multipaxos.client.proto.Wire;
import io.github.multipaxos.client.wire.Address;
import io.github.multipaxos.client.wire.Protocol;
import io.netty.channel.embedded.EmbeddedChannel;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.PriorityQueue;
import java.util.Queue;
import java.util.Random;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** A {@link Scout} and the connections to three members, in virtual time. Times are in ms. */
final class PlayedMembers implements Scout.Guide, ServerConnection.Listener, AutoCloseable {

  private static final long MILLIS = 1_000_000;
  private static final DialOptions OPTIONS =
      new DialOptions(
          List.of(),
          Wire.ToServer.getDefaultInstance(),
          null,
          false,
          true,
          true,
          Duration.ofDays(1).toNanos(),
          SharedThreads.SYSTEM,
          null);

  /** Entries such as "moves to 2" and "flees to 3". */
  final List<String> moves = new ArrayList<>();

  int dials;
  int ticks;

  private final List<Member> members = IntStream.rangeClosed(1, 3).mapToObj(Member::new).toList();
  private final Routes routes = new Routes(members.stream().map(it -> it.address).toList());
  private final Scout scout = new Scout(routes, this, () -> this.now * MILLIS, new Random(1));
  private final List<Line> lines = new ArrayList<>();
  private final Queue<Event> events =
      new PriorityQueue<>(Comparator.comparingLong(Event::at).thenComparingLong(Event::number));
  private @Nullable ServerConnection current;
  private long now;
  private long lastEvent;
  private int leader = 1;

  private record Event(long at, long number, Runnable task) {}

  final class Member {
    final int id;
    final Address address;

    /** The round trip from the client, and what a request that needs the leader takes besides. */
    long trip = 1;

    long work = 2;

    boolean rejects;
    long pausedUntil;

    Member(int id) {
      this.id = id;
      this.address = new Address("member" + id, 1);
    }

    void pause(long millis) {
      pausedUntil = now + millis;
    }

    /** Runs a task after a time, or at the end of the pause into which that falls. */
    private void answer(long millis, boolean needsLeader, Runnable task) {
      after(
          millis,
          () -> {
            if (now < pausedUntil || (needsLeader && now < member(leader).pausedUntil)) {
              answer(5, needsLeader, task);
            } else {
              task.run();
            }
          });
    }
  }

  private final class Line {
    final EmbeddedChannel channel = new EmbeddedChannel();
    final Member member;
    final ServerConnection connection;
    long seenId;

    Line(Route route) {
      member = members.stream().filter(it -> it.address.equals(route.address)).findAny().get();
      connection =
          new ServerConnection(
              channel, route, null, OPTIONS, PlayedMembers.this, () -> now * MILLIS);
      route.node = member.id;
      lines.add(this);
    }

    void welcome() {
      receive(
          Wire.ToClient.newBuilder()
              .setWelcome(
                  Wire.Welcome.newBuilder()
                      .setVersion(Protocol.VERSION)
                      .setNode(member.id)
                      .setCluster(cluster())
                      .setMaxPayloadBytes(1 << 20)
                      .setMaxRequests(256)
                      .setMaxBytes(4 << 20)));
    }

    void receive(Wire.ToClient.Builder frame) {
      if (!connection.isEnded()) {
        connection.onFrame(frame.build());
      }
    }

    void answerNewCalls() {
      for (Call<?> call; (call = connection.calls.get(seenId + 1)) != null; ) {
        Wire.Reply.Builder reply = Wire.Reply.newBuilder().setId(++seenId);
        if (member.rejects) {
          reply.getFailureBuilder().setKind(Wire.Failure.Kind.REJECTED).setReason("OVERLOADED");
        } else {
          reply.setResult(ByteString.copyFromUtf8("1"));
        }
        member.answer(
            member.trip + (call.needsLeader ? member.work : 0),
            call.needsLeader,
            () -> receive(Wire.ToClient.newBuilder().setReply(reply)));
      }
      connection.flush();
      channel.releaseOutbound();
    }
  }

  Member member(int id) {
    return members.get(id - 1);
  }

  private Wire.Cluster cluster() {
    return Wire.Cluster.newBuilder().setLeader(leader).build();
  }

  void connectTo(int id) {
    new Line(List.copyOf(routes.all()).get(id - 1)).welcome();
  }

  void elect(int id) {
    leader = id;
    for (Line line : lines) {
      line.member.answer(
          line.member.trip / 2,
          false,
          () -> line.receive(Wire.ToClient.newBuilder().setCluster(cluster())));
    }
  }

  long openConnections() {
    return lines.stream().filter(it -> !it.connection.isEnded()).count();
  }

  /** Makes requests at a rate from now on. */
  void load(int perSecond, Supplier<Call<?>> requests) {
    send(requests.get());
    after(1000 / perSecond, () -> load(perSecond, requests));
  }

  void send(Call<?> call) {
    ServerConnection connection = Objects.requireNonNull(current);
    if (connection.hasRoomFor(call)) {
      scout.onRequest(call);
      connection.start(call, 0, 0);
    }
  }

  private void after(long millis, Runnable task) {
    events.add(new Event(now + millis, ++lastEvent, task));
  }

  void pass(long millis) {
    long end = now + millis;
    while (true) {
      lines.removeIf(it -> it.connection.isEnded() && !it.channel.finishAndReleaseAll());
      lines.forEach(Line::answerNewCalls);
      if (events.isEmpty() || events.element().at() > end) {
        now = end;
        return;
      }
      now = events.element().at();
      events.remove().task().run();
    }
  }

  @Override
  public void tickLater() {
    ticks++;
    after(Scout.TICK_NANOS / MILLIS, scout::tick);
  }

  @Override
  public void dial(Route route) {
    dials++;
    Line line = new Line(route);
    line.member.answer(2 * line.member.trip, false, line::welcome);
  }

  @Override
  public void moveTo(ServerConnection rival) {
    use(rival, "moves to ");
  }

  @Override
  public void fleeTo(ServerConnection rival) {
    use(rival, "flees to ");
  }

  private void use(ServerConnection rival, String how) {
    moves.add(how + rival.welcome().getNode());
    Objects.requireNonNull(current).close(new IOException("the client has moved"));
    current = rival;
  }

  @Override
  public long sessionsClusterId() {
    return 0;
  }

  @Override
  public void onWelcome(ServerConnection connection) {
    if (current == null) {
      current = connection;
      scout.onConnected(connection, 2 * member(connection.welcome().getNode()).trip * MILLIS);
    } else {
      scout.onRival(connection);
    }
  }

  @Override
  public void onCluster(ServerConnection connection, Wire.Cluster cluster) {
    if (connection.equals(current)) {
      scout.onClusterChanged();
    }
  }

  @Override
  public boolean accepts(ServerConnection connection, long floor, long slot) {
    return true;
  }

  @Override
  public void onProgress(ServerConnection connection) {
    if (scout.isRival(connection)) {
      scout.step();
    }
  }

  @Override
  public void onClosed(ServerConnection connection, Throwable why) {}

  @Override
  public void close() {
    lines.forEach(it -> it.channel.finishAndReleaseAll());
  }
}
