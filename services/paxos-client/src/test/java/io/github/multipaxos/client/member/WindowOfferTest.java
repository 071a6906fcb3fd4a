package io.github.multipaxos.client.member;

import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import io.github.multipaxos.Codec;
import io.github.multipaxos.Moment;
import io.github.multipaxos.PaxosConfig;
import io.github.multipaxos.Snapshot;
import io.github.multipaxos.client.ClientOptions;
import io.github.multipaxos.client.PaxosClient;
import io.github.multipaxos.client.RefusedException;
import io.github.multipaxos.client.Service;
import io.github.multipaxos.client.logic.LinkedClient;
import io.github.multipaxos.client.proto.Wire;
import io.github.multipaxos.client.wire.Messages;
import io.github.multipaxos.session.SessionCommand;
import io.github.multipaxos.session.SessionId;
import io.github.multipaxos.session.SessionLimits;
import io.github.multipaxos.session.SessionReply;
import io.github.multipaxos.session.SessionRequest;
import io.github.multipaxos.testkit.memory.MemoryDisk;
import io.github.multipaxos.testkit.simulation.engine.DrivenCluster;
import io.github.multipaxos.testkit.simulation.engine.Driver;
import io.github.multipaxos.watch.Feed;
import io.netty.buffer.ByteBuf;
import io.netty.channel.embedded.EmbeddedChannel;
import java.io.IOException;
import java.io.InputStream;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.BiConsumer;
import java.util.function.IntFunction;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** Bursts at one member in virtual time. A command that is a number asks for so long a result. */
class WindowOfferTest {

  private static final int GRANTED = SessionLimits.defaults().maxInFlightCommands();
  private static final Service<String, String, String> SERVICE =
      Service.of("sizes", Codec.strings(), Codec.strings(), Codec.strings())
          .withValidator(
              command -> {
                if (command.equals("invalid")) {
                  throw new IllegalArgumentException("is invalid");
                }
              });

  private final Driver driver = new Driver();
  private final List<String> applied = new ArrayList<>();
  private Endpoint<String, String, String> member;
  private long slot;
  private int inSlot;
  private int mostInASlot;

  private final class Sizes implements ServiceMachine<String, String, String> {
    private final Feed<String> feed = Feed.retaining(1024, String::length);

    @Override
    public String apply(String command, Moment at) {
      applied.add(command);
      inSlot = at.slot() == slot ? inSlot + 1 : 1;
      slot = at.slot();
      mostInASlot = Math.max(mostInASlot, inSlot);
      return query(command, at);
    }

    @Override
    public String query(String query, Moment at) {
      return Character.isDigit(query.charAt(0)) ? "x".repeat(Integer.parseInt(query)) : query;
    }

    @Override
    public Feed<String> feed() {
      return feed;
    }

    @Override
    public Snapshot snapshot() {
      return out -> out.write(0);
    }

    @Override
    public void restore(InputStream in) throws IOException {
      in.readAllBytes();
    }
  }

  private void start(SessionLimits limits, PaxosConfig config) throws IOException {
    member =
        Endpoint.start(
            SERVICE,
            new Sizes(),
            limits,
            node -> {
              node.self(1)
                  .members(DrivenCluster.members(1))
                  .config(config)
                  .log(driver.newLog(new MemoryDisk(1)))
                  .transport(driver.network().newTransport());
              driver.place(node);
            });
    driver.await(member.node().whenReady());
  }

  private void start() throws IOException {
    start(SessionLimits.defaults(), PaxosConfig.defaults());
  }

  private PaxosClient<String, String, String> client() {
    ClientOptions options = ClientOptions.defaults().withExecutor(Runnable::run);
    return LinkedClient.start(new LocalLink<>(member), options, new DrivenClock(driver), () -> 1);
  }

  private List<CompletableFuture<String>> burst(
      int clients, int count, IntFunction<String> command) {
    var all = IntStream.range(0, clients).mapToObj(i -> client()).toList();
    var results =
        IntStream.range(0, count)
            .mapToObj(i -> all.get(i % clients).exec(command.apply(i)))
            .toList();
    driver.advance(ofSeconds(2));
    return results;
  }

  @Test
  void widensABurstAndKeepsItsOrderAndTheOutcomeOfEachCommand() throws IOException {
    start();
    IntFunction<String> command = i -> i % 100 == 99 ? "invalid" : "c" + i;

    var results = burst(1, 3000, command);

    assertThat(mostInASlot).isGreaterThan(8 * GRANTED);
    for (int i = 0; i < results.size(); i++) {
      assertThat(results.get(i).exceptionally(it -> it.getClass().getName()))
          .isCompletedWithValue(i % 100 == 99 ? RefusedException.class.getName() : "c" + i);
    }
    assertThat(applied)
        .isEqualTo(IntStream.range(0, 3000).filter(i -> i % 100 != 99).mapToObj(command).toList());
  }

  @Test
  void offersNothingIfTheSessionsHaveALowLimit() throws IOException {
    start(SessionLimits.defaults().withMaxInFlightCommands(2), PaxosConfig.defaults());

    burst(1, 100, i -> "c");

    assertThat(mostInASlot).isEqualTo(2);
  }

  @Test
  void offersLittleWhileResultsOrCommandsAreLarge() throws IOException {
    start();

    burst(1, 300, i -> "65536");
    assertThat(mostInASlot).isLessThanOrEqualTo(2 * GRANTED);
    assertThat(member.window(1000)).isEqualTo(GRANTED);

    burst(1, 1000, i -> "c");
    assertThat(member.window(1000)).isEqualTo(1000);

    burst(1, 20, i -> "0".repeat(200_000));
    assertThat(member.window(1000)).isLessThan(2 * GRANTED);
  }

  @Test
  void keepsTheLargeResultsOfAWideWindowWithinTheirPartOfTheHeap() throws IOException {
    start();
    driver.await(member.node().changeMembers(to -> to.upgrade()));
    long key = SessionKeys.derive("", 0, "", 0);
    var opened =
        member.propose(SessionRequest.of(key, new SessionCommand.Open<>(60_000)), ofSeconds(5));
    SessionId session = ((SessionReply.Opened<String>) opened.join().reply()).session();
    Limits limits = new Limits(1, 99, 256, 999, 999, 999, 999, 1, 1, Duration.ZERO, Duration.ZERO);
    Load load = new Load(limits);
    long ofOthers = load.largeResultBytes.limit() - 250_000;
    assertThat(load.largeResultBytes.take(ofOthers)).isTrue();
    EmbeddedChannel channel = new EmbeddedChannel();
    Output output = new Output(new OutputTest.Silent(channel), channel, load, why -> {});
    var gate = new Gate<>(member, Authorizer.allowingAll());
    var requests =
        new Requests<>(output, channel.eventLoop(), gate, limits, load, "", new Rate(999, 0));

    int sequence = 0;
    for (String size : List.of("100000", "100001", "100002", "65536")) {
      var exec =
          Wire.Exec.newBuilder()
              .setSession(Messages.toWire(session))
              .setSequence(++sequence)
              .setIsWide(true)
              .setCommand(ByteString.copyFromUtf8(size));
      requests.accept(
          Wire.Request.newBuilder().setTimeoutMillis(60_000).setExec(exec).build(),
          Wire.Cluster.getDefaultInstance(),
          0);
    }
    driver.advance(ofSeconds(1)); // in which the event loop gets no turn
    channel.runPendingTasks();
    output.resume();
    channel.flushOutbound();

    List<Object> results = new ArrayList<>();
    for (Object frame : channel.outboundMessages()) {
      var reply = Wire.ToClient.parseFrom(((ByteBuf) frame).skipBytes(4).nioBuffer()).getReply();
      results.add(reply.hasResult() ? reply.getResult().size() : reply.getKindCase());
    }
    channel.finishAndReleaseAll();
    assertThat(results)
        .containsExactlyInAnyOrder(100_000, 100_001, Wire.Reply.KindCase.RESULT_DROPPED, 65_536);
    assertThat(load.largeResultBytes.used()).isEqualTo(ofOthers);
  }

  @Test
  void dividesItsBudgetAmongTheSessionsThatAreWide() {
    WindowOffer offer = new WindowOffer(SessionLimits.defaults());
    List<BiConsumer<Object, Throwable>> ends = new ArrayList<>();
    for (int session = 0; session < 10; session++) {
      for (int i = 0; i < (session < 4 ? 100 : GRANTED); i++) {
        ends.add(offer.onProposed(new SessionId(1, session)));
      }
    }
    assertThat(offer.window(1000)).isEqualTo(250);

    ends.subList(0, 200).forEach(it -> it.accept("done", null));
    assertThat(offer.window(1000)).isEqualTo(500);
  }

  @Test
  void countsASessionAgainAfterItHadNoCommand() {
    WindowOffer offer = new WindowOffer(SessionLimits.defaults());
    SessionId session = new SessionId(1, 0);
    for (int round = 0; round < 2; round++) {
      var end = offer.onProposed(session);
      assertThat(offer.hasCommands(session)).isTrue();
      end.accept("done", null);
      assertThat(offer.hasCommands(session)).isFalse();
    }
  }
}
