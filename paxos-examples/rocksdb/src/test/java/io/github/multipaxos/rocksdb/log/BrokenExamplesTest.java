package io.github.multipaxos.rocksdb.log;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatNoException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.github.multipaxos.examples.sockets.Sockets;
import io.github.multipaxos.message.Message;
import io.github.multipaxos.model.Ballot;
import io.github.multipaxos.model.ClusterConfiguration;
import io.github.multipaxos.model.ConfiguredMember;
import io.github.multipaxos.model.Identity;
import io.github.multipaxos.model.LogPosition;
import io.github.multipaxos.model.Members;
import io.github.multipaxos.model.NodeId;
import io.github.multipaxos.model.Quorums;
import io.github.multipaxos.model.Vote;
import io.github.multipaxos.model.VoterSettings;
import io.github.multipaxos.rocksdb.NeedsRocksDb;
import io.github.multipaxos.spi.ForwardingTransport;
import io.github.multipaxos.spi.PeerMemory;
import io.github.multipaxos.spi.RecordStore;
import io.github.multipaxos.spi.Transport;
import io.github.multipaxos.testkit.conformance.DurableLogConformance;
import io.github.multipaxos.testkit.conformance.TransportConformance;
import io.github.multipaxos.testkit.memory.MemoryPeers;
import io.github.multipaxos.transport.netty.Loopback;
import java.io.IOException;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Proxy;
import java.lang.reflect.RecordComponent;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.Callable;
import java.util.function.UnaryOperator;
import javax.tools.ToolProvider;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.function.ThrowingConsumer;
import org.junit.jupiter.api.io.TempDir;

/**
 * Breaks the two examples in ways that endanger safety, and expects a check of the conformance
 * suites to fail. The log is compiled from its changed source, and the transport is wrapped.
 */
@NeedsRocksDb
public class BrokenExamplesTest {
  private static final Path SOURCE =
      Path.of("src/main/java/io/github/multipaxos/rocksdb/log/RocksRecords.java");
  private static final String SYNC = "durably.setSync(true)";
  private static final String KEEPS = "reached.votedThrough() > throughSlot";
  private static final String LOST = "must survive a crash";
  private static final String DELETED = "must not delete a record";

  @TempDir Path directory;

  @Test
  void logAcknowledgesBeforeTheSync() throws Exception {
    assertCaught(SYNC, "durably", DurableLogConformance::keepsDurableRecordsAfterAPowerCut, LOST);
  }

  @Test
  void logDoesNotSyncAPromise() throws Exception {
    assertCaught(
        SYNC,
        "durably.setSync(!(records.getLast() instanceof LogRecord.Promised))",
        DurableLogConformance::keepsDurableRecordsAfterAPowerCut,
        LOST);
  }

  @Test
  void logDropsTheWitness() throws Exception {
    assertCaught(
        "records.get(i).toBytes()",
        BrokenExamplesTest.class.getName() + ".withoutWitness(records.get(i)).toBytes()",
        DurableLogConformance::replaysEveryKindOfRecordInOrder,
        "as they were appended");
  }

  @Test
  void logKeepsTheFirstVoteOfASlot() throws Exception {
    assertCaught(
        "votes.put(",
        "votes.putIfAbsent(",
        DurableLogConformance::readsTheLatestVoteOfASlotWithItsBallot,
        "the latest vote");
  }

  @Test
  void logServesAnOutvotedDecreeAsChosen() throws Exception {
    assertCaught(
        "decrees.put(learnt",
        "decrees.putIfAbsent(learnt",
        DurableLogConformance::readsTheLatestDecreeOfASlot,
        "the latest Voted or Learnt");
  }

  @Test
  void logNumbersItsRecordsAnewAfterACompactionAndARestart() throws Exception {
    assertCaught(
        "next = numberOf(all.key());",
        "",
        suite ->
            assertThatNoException().isThrownBy(suite::keepsTheCompactedRecordAndAllLaterRecords),
        "has lost record");
  }

  @Test
  void logCompactsTheVotesOfHigherSlots() throws Exception {
    assertCaught(KEEPS, "false", DurableLogConformance::keepsRecordsAboveTheCompactedSlot, DELETED);
  }

  @Test
  void logCompactsTheRecordOfAnInstalledSnapshot() throws Exception {
    assertCaught(
        KEEPS,
        KEEPS + " && !(LogRecord.fromBytes(all.value()) instanceof LogRecord.Installed)",
        DurableLogConformance::keepsRecordsAboveTheCompactedSlot,
        "but deleted Installed");
  }

  @Test
  void logCompactsTheRecordOfTheCompaction() throws Exception {
    assertCaught(
        " || reached.compactedThrough() == throughSlot",
        "",
        DurableLogConformance::keepsTheCompactedRecordAndAllLaterRecords,
        "must not delete the Compacted record");
  }

  @Test
  void logSwapsNeighbouringRecords() throws Exception {
    assertCaught(
        "replay.accept(record)",
        "replay.accept(get((next - 1) ^ 1).orElse(record))",
        DurableLogConformance::replaysTheSameRecordsAtEachOpening,
        "must replay the same records");
  }

  private void assertCaught(
      String right, String wrong, ThrowingConsumer<DurableLogConformance> check, String complaint)
      throws Exception {
    String source = Files.readString(SOURCE);
    assertThat(source).contains(right);
    Path file = directory.resolve("Broken.java");
    Files.writeString(file, source.replace(right, wrong).replace("RocksRecords", "Broken"));
    String[] arguments = {"-proc:none", "-d", directory.toString(), file.toString()};
    assertThat(ToolProvider.getSystemJavaCompiler().run(null, null, null, arguments)).isZero();

    URL[] classes = {directory.toUri().toURL()};
    try (var loader = new URLClassLoader(classes, getClass().getClassLoader())) {
      Class<?> broken = loader.loadClass(getClass().getPackageName() + ".Broken");
      DurableLogConformance suite =
          () -> new RocksStorage(directory, broken.asSubclass(RecordStore.class));

      assertThatThrownBy(() -> check.accept(suite))
          .isInstanceOf(AssertionError.class)
          .hasMessageContaining(complaint);
    }
  }

  @Test
  void transportDropsTheWitness() {
    assertAlterationCaught(BrokenExamplesTest::withoutWitness, "Promise");
  }

  @Test
  void transportDropsTheWeight() {
    // With the weights, the sum of the quorums changes.
    assertAlterationCaught(
        it ->
            replace(
                it,
                ClusterConfiguration.class,
                old -> {
                  var members = new TreeMap<>(old.members());
                  members.replaceAll(
                      (_, member) ->
                          member.with(
                              new VoterSettings(
                                  member.isWitness(), 1, member.settings().priority())));
                  return members.equals(old.members())
                      ? old
                      : withQuorums(old, members, ClusterConfiguration.majority(members));
                }),
        "Promise");
  }

  @Test
  void transportDropsThePriority() {
    assertAlterationCaught(
        it ->
            replace(
                it,
                VoterSettings.class,
                old -> new VoterSettings(old.isWitness(), old.weight(), 0)),
        "Promise");
  }

  @Test
  void transportDropsTheQuorumSizes() {
    assertAlterationCaught(
        it -> replace(it, Quorums.class, old -> Quorums.majority(old.votes())), "Promise");
  }

  @Test
  void transportDropsTheBallotOfAVote() {
    assertAlterationCaught(
        it -> replace(it, Vote.class, old -> new Vote(new Ballot(1, NodeId.of(1)), old.decree())),
        "Promise");
  }

  @Test
  void transportTakesTheCommitIndexForTheEndOfTheLostVotes() {
    assertAlterationCaught(
        it ->
            it instanceof Message.Promise old
                ? new Message.Promise(
                    old.ballot(),
                    old.firstSlot(),
                    old.throughSlot(),
                    old.chosenThrough(),
                    old.firstRetained(),
                    old.chosenThrough(),
                    old.votes(),
                    old.clockMillis())
                : it,
        "Promise");
  }

  @Test
  void transportDropsTheEndOfTheSendersLog() {
    assertAlterationCaught(
        it -> replace(it, LogPosition.class, _ -> LogPosition.NONE), "Introduction");
  }

  @Test
  void transportNamesAnotherSender() {
    assertCaught(
        () ->
            new ForwardingTransport(Transport.over(new Sockets())) {
              @Override
              public boolean receive(NodeId from, Message message) {
                var _ = super.receive(NodeId.of(from.value() % 3 + 1), message);
                return super.receive(from, message);
              }
            },
        TransportConformance::namesTheSenderOfEachMessage,
        "under the id of its sender");
  }

  @Test
  void transportAcceptsAPeerBeforeItIsStored() {
    assertCaught(
        () ->
            withMemory(
                peers ->
                    proxy(
                        (_, method, arguments) -> {
                          if (method.getName().equals("put")) {
                            ((Runnable) arguments[1]).run();
                            arguments[1] = (Runnable) () -> {};
                          }
                          return method.invoke(peers, arguments);
                        })),
        TransportConformance::connectsOnlyOnceTheIdentityOfThePeerIsDurable,
        "before the identity of the peer is durable");
  }

  @Test
  void transportForgetsItsPeersAtARestart() {
    assertCaught(
        () -> withMemory(_ -> new MemoryPeers()),
        TransportConformance::storesTheIdentityOfAPeer,
        "must store the incarnation");
  }

  private static PeerMemory proxy(InvocationHandler handler) {
    Class<?>[] types = {PeerMemory.class};
    return (PeerMemory) Proxy.newProxyInstance(PeerMemory.class.getClassLoader(), types, handler);
  }

  private static Transport withMemory(UnaryOperator<PeerMemory> change) throws IOException {
    return new ForwardingTransport(Transport.over(new Sockets())) {
      @Override
      public void start(Identity self, Members members, PeerMemory peers, Receiver receiver)
          throws IOException {
        super.start(self, members, change.apply(peers), receiver);
      }
    };
  }

  /** The check names the type of the first message that has the field. */
  private static void assertAlterationCaught(UnaryOperator<Message> change, String type) {
    assertCaught(
        () ->
            new ForwardingTransport(Transport.over(new Sockets())) {
              @Override
              public void send(NodeId to, Message message) {
                super.send(to, change.apply(message));
              }
            },
        TransportConformance::deliversEveryKindOfMessageUnaltered,
        "must not alter a " + type);
  }

  private static void assertCaught(
      Callable<Transport> broken, ThrowingConsumer<TransportConformance> check, String complaint) {
    TransportConformance suite =
        new TransportConformance() {
          @Override
          public Members newMembers(int count) {
            return Loopback.members(count);
          }

          @Override
          public Transport newTransport() throws Exception {
            return broken.call();
          }
        };

    assertThatThrownBy(() -> check.accept(suite))
        .isInstanceOf(AssertionError.class)
        .hasMessageContaining(complaint);
  }

  private static ClusterConfiguration withQuorums(
      ClusterConfiguration old, SortedMap<NodeId, ConfiguredMember> members, Quorums quorums) {
    return new ClusterConfiguration(
        old.epoch(), old.lastId(), members, quorums, old.request(), old.versions());
  }

  /** Makes every witness an ordinary voter. Public, because a broken log calls it. */
  public static <T> T withoutWitness(T value) {
    return replace(
        value, VoterSettings.class, old -> new VoterSettings(false, old.weight(), old.priority()));
  }

  /** Returns a copy of a value, in which every part of the given type is changed. */
  @SuppressWarnings("unchecked") // each copy has the declared type of its original
  private static <T, P> T replace(T value, Class<P> type, UnaryOperator<P> change) {
    if (type.isInstance(value)) {
      return (T) change.apply(type.cast(value));
    } else if (value instanceof List<?> list) {
      return (T) list.stream().map(it -> replace(it, type, change)).toList();
    } else if (value instanceof SortedMap<?, ?> map) {
      SortedMap<Object, Object> copy = new TreeMap<>();
      map.forEach((key, it) -> copy.put(key, replace(it, type, change)));
      return (T) copy;
    } else if (!(value instanceof Record)) {
      return value;
    }
    try {
      List<Class<?>> types = new ArrayList<>();
      List<Object> fields = new ArrayList<>();
      for (RecordComponent field : value.getClass().getRecordComponents()) {
        types.add(field.getType());
        fields.add(replace(field.getAccessor().invoke(value), type, change));
      }
      return (T)
          value
              .getClass()
              .getConstructor(types.toArray(Class<?>[]::new))
              .newInstance(fields.toArray());
    } catch (ReflectiveOperationException e) {
      throw new IllegalStateException(e);
    }
  }
}
