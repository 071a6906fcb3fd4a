package io.github.multipaxos.client.member;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.multipaxos.Codec;
import io.github.multipaxos.Moment;
import io.github.multipaxos.PaxosNode;
import io.github.multipaxos.Snapshot;
import io.github.multipaxos.client.Answer;
import io.github.multipaxos.client.PaxosClient;
import io.github.multipaxos.client.Service;
import io.github.multipaxos.client.remote.RemoteClient;
import io.github.multipaxos.session.SessionCommand;
import io.github.multipaxos.session.SessionId;
import io.github.multipaxos.session.SessionLimits;
import io.github.multipaxos.session.SessionMachine;
import io.github.multipaxos.session.SessionReply;
import io.github.multipaxos.testkit.cluster.ClusterFixture;
import io.github.multipaxos.testkit.simulation.engine.DrivenCluster;
import io.github.multipaxos.watch.Feed;
import java.io.IOException;
import java.io.InputStream;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Named;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Callers, codecs and state machines that change an array after the library has seen it. */
class RefilledArraysTest {

  private static final List<Integer> NUMBERS = IntStream.range(0, 100).boxed().toList();

  /** Notes the number in each command, answers with it, and overwrites the command. */
  private static final class Echo implements ServiceMachine<byte[], byte[], byte[]> {
    final List<Integer> applied = new ArrayList<>();
    private final Feed<byte[]> feed = Feed.retaining(1 << 10, it -> it.length);

    @Override
    public byte[] apply(byte[] command, Moment at) {
      byte number = command[0];
      command[0] = -1;
      applied.add((int) number);
      return new byte[] {number};
    }

    @Override
    public byte[] query(byte[] query, Moment at) {
      return query.clone();
    }

    @Override
    public Feed<byte[]> feed() {
      return feed;
    }

    @Override
    public Snapshot snapshot() {
      return Snapshot.NONE;
    }

    @Override
    public void restore(InputStream in) {
      throw new UnsupportedOperationException("no node restarts or falls behind so far");
    }
  }

  static List<Named<Codec<byte[]>>> codecs() {
    ThreadLocal<byte[]> buffers = ThreadLocal.withInitial(() -> new byte[1]);
    Codec<byte[]> reusing =
        Codec.of(
            array -> {
              buffers.get()[0] = array[0];
              return buffers.get();
            },
            Codec.bytes()::decode);
    return List.of(Named.of("bytes()", Codec.bytes()), Named.of("a reused buffer", reusing));
  }

  @ParameterizedTest
  @MethodSource("codecs")
  void everyReplicaAppliesWhatWasProposed(Codec<byte[]> codec) {
    List<Echo> machines = List.of(new Echo(), new Echo(), new Echo());
    var cluster =
        new DrivenCluster<byte[], byte[]>(3, id -> PaxosNode.builder(machines.get(id - 1), codec))
            .startAll();
    cluster.driver().elect(1);
    cluster.advance(Duration.ofSeconds(1));

    byte[] refilled = new byte[1];
    for (int number : NUMBERS) {
      refilled[0] = (byte) number;
      var _ = cluster.node(1).propose(refilled);
    }
    cluster.advance(Duration.ofSeconds(1));

    assertThat(machines).allSatisfy(it -> assertThat(it.applied).isEqualTo(NUMBERS));
  }

  @ParameterizedTest
  @MethodSource("codecs")
  void aRetryGetsTheResultAsItWasReturned(Codec<byte[]> codec) {
    var sessions = new SessionMachine<>(new Echo(), codec, SessionLimits.defaults());
    var _ = sessions.apply(new SessionCommand.Open<>(1000), new Moment(1, 0));

    exec(sessions, 1)[0] = -1;
    exec(sessions, 2)[0] = -1;
    exec(sessions, 1)[0] = -1;

    assertThat(exec(sessions, 1)).containsExactly(1);
  }

  private static byte[] exec(SessionMachine<byte[], byte[]> sessions, int sequence) {
    byte[] command = {(byte) sequence};
    var exec = new SessionCommand.Exec<>(new SessionId(1, 0), sequence, 0, command);
    return ((SessionReply.Applied<byte[]>) sessions.apply(exec, new Moment(2, 0))).result();
  }

  @ParameterizedTest
  @MethodSource("codecs")
  void clientsSendAndGetWhatTheArraysHad(Codec<byte[]> codec) throws IOException {
    var service = Service.of("echo", codec, codec, codec);
    try (var cluster =
        new ClusterFixture<Endpoint<byte[], byte[], byte[]>>() {
          @Override
          protected Endpoint<byte[], byte[], byte[]> launch(
              int id, Consumer<PaxosNode.Builder<?, ?>> place) throws IOException {
            return Endpoint.start(service, new Echo(), place);
          }

          @Override
          protected PaxosNode<?, ?> nodeOf(Endpoint<byte[], byte[], byte[]> member) {
            return member.node();
          }
        }) {
      cluster.found(1);
      try (var server = ClientServer.builder(cluster.member(1)).port(0).start();
          var remote = RemoteClient.builder(service).seeds("127.0.0.1:" + server.port()).start();
          var embedded = cluster.member(1).client()) {
        refillOneArray(remote);
        refillOneArray(embedded);
      }
    }
  }

  private static void refillOneArray(PaxosClient<byte[], byte[], ?> client) {
    byte[] refilled = new byte[1];
    List<CompletableFuture<byte[]>> results = new ArrayList<>();
    List<CompletableFuture<Answer<byte[]>>> answers = new ArrayList<>();
    for (int number : NUMBERS) {
      refilled[0] = (byte) number;
      results.add(client.exec(refilled));
      answers.add(client.query(refilled));
    }

    assertThat(results).map(it -> (int) it.join()[0]).isEqualTo(NUMBERS);
    assertThat(answers).map(it -> (int) it.join().value()[0]).isEqualTo(NUMBERS);
  }
}
