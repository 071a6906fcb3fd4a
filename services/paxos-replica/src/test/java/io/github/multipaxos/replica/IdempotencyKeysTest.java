package io.github.multipaxos.replica;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.multipaxos.Codec;
import io.github.multipaxos.Moment;
import io.github.multipaxos.OutcomeUnknownException;
import io.github.multipaxos.PaxosException;
import io.github.multipaxos.Timers;
import io.github.multipaxos.Tokens;
import io.github.multipaxos.client.CallOptions;
import io.github.multipaxos.client.ClientOptions;
import io.github.multipaxos.client.RefusedException;
import io.github.multipaxos.client.envelope.Keyed;
import io.github.multipaxos.client.logic.ApplyFailure;
import io.github.multipaxos.client.logic.Trials;
import io.github.multipaxos.client.logic.TypedReply;
import io.github.multipaxos.client.remote.RemoteClient;
import io.github.multipaxos.codec.RemovedComponents;
import io.github.multipaxos.replica.Desk.Add;
import io.github.multipaxos.replica.Desk.Batch;
import io.github.multipaxos.replica.Desk.Clear;
import io.github.multipaxos.replica.Desk.Note;
import io.github.multipaxos.replica.bounds.LoneCalls;
import io.github.multipaxos.replica.run.ServedMachine;
import io.github.multipaxos.replica.transaction.Transactions;
import io.github.multipaxos.replica.types.MachineTypes;
import io.github.multipaxos.request.Command;
import io.github.multipaxos.retry.Failures;
import io.github.multipaxos.retry.StoredResults;
import io.github.multipaxos.session.OwningSessions;
import io.github.multipaxos.session.SessionCommand;
import io.github.multipaxos.session.SessionLimits;
import io.github.multipaxos.session.SessionRequest;
import io.github.multipaxos.text.Settings;
import io.github.multipaxos.transport.netty.Loopback;
import io.github.multipaxos.wrapper.Undone;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Rules SV6 to SV8. */
@SuppressWarnings("SameNameButDifferent") // the releases of an application have the same names
class IdempotencyKeysTest {

  private static final Duration DAY = Duration.ofDays(1);

  private ServedMachine<?, Object, ?> served = serve(new Desk());
  private long now = 1000;

  @SuppressWarnings("unchecked") // it takes the envelopes too
  private static <S, C, R> ServedMachine<?, Object, ?> serve(TableMachine<S, C, R> machine) {
    return (ServedMachine<?, Object, ?>) new ServedMachine<>(machine, MachineTypes.of(machine));
  }

  private void useLevel(int level) {
    Transactions.of((TableMachine<?, ?, ?>) served.machine())
        .calls()
        .attach(new LoneCalls(true, true, level >= 13, level >= 15), false);
  }

  private Object logged(String key, Object command) {
    Codec<Object> codec = served.service().requests();
    return codec.decode(ByteBuffer.wrap(codec.encode(new Keyed(key, 100, command, null))));
  }

  /**
   * Returns the result, or the code and the message of the failure, as a remote client gets them.
   */
  private String send(String key, Object command) {
    served.onTime(new Moment(1, now));
    Codec<Object> replies = served.service().replies();
    Object reply =
        replies.decode(
            ByteBuffer.wrap(
                replies.encode(served.apply(logged(key, command), new Moment(1, now)))));
    RuntimeException failure = ApplyFailure.failureOf(reply);
    return failure == null
        ? String.valueOf(((TypedReply) reply).resultOf(command))
        : ((PaxosException) failure).code() + " " + failure;
  }

  private byte[] restartAs(TableMachine<?, ?, ?> release) throws IOException {
    ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    served.snapshot().writeTo(bytes);
    long digest = served.digest();
    served = serve(release);
    served.restore(new ByteArrayInputStream(bytes.toByteArray()));
    assertThat(served.digest()).isEqualTo(digest);
    return bytes.toByteArray();
  }

  private long bytesOfReplies() {
    return served.parts().sampler().statistics().tables().stream()
        .filter(it -> List.of("paxos:replies", "paxos:outcomes").contains(it.name()))
        .mapToLong(it -> it.bytes())
        .sum();
  }

  @ParameterizedTest
  @ValueSource(ints = {12, 13})
  void largeRepliesExpireByTheirBytesAndTheirKeysAsEver(int level) throws IOException {
    useLevel(level);
    String text = "x".repeat(50_000);
    IntStream.range(0, 100).forEach(it -> send("key " + it, new Add(it + text)));
    long before = bytesOfReplies();
    now += 5000;

    String late = send("late", new Add(text));

    assertThat(before - bytesOfReplies()).isBetween(900_000L, 1_100_000L);
    long digest = served.digest();
    restartAs(new Desk());
    useLevel(level);
    int ticks = 0;
    for (; served.nextDeadlineMillis() <= now && ticks < 100; ticks++) {
      served.onTime(new Moment(1, now));
    }
    assertThat(ticks).isEqualTo(4);
    assertThat(served.digest()).as("the first request has removed all keys").isEqualTo(digest);
    assertThat(bytesOfReplies()).isBetween(50_000L, 51_000L);
    assertThat(send("late", new Add(text))).isEqualTo(late);
  }

  @ParameterizedTest
  @ValueSource(ints = {12, 13, 15})
  void aRepeatGetsTheFirstOutcomeUntilTheKeyExpires(int level) throws IOException {
    useLevel(level);
    Supplier<List<String>> all =
        () ->
            List.of(
                send("1", new Add("a")),
                send("2", new Add("a")),
                send("3", new Add("bug")),
                send("4", new Clear()));
    List<String> first = all.get();
    long digest = served.digest();
    restartAs(new Desk());
    now += 99;

    assertThat(all.get())
        .isEqualTo(first)
        .asString()
        .containsSubsequence("Note", "DUPLICATE", "APPLY_FAILED", "null");
    assertThat(send("1", new Add("b"))).startsWith("KEY_USED");
    assertThat(served.digest()).isEqualTo(digest);
    now++;
    assertThat(send("2", new Add("a"))).startsWith("Note");
    assertThat(served.parts().sampler().statistics().tables().toString())
        .doesNotContain("paxos:keys");
  }

  @Test
  void eachRequestRemovesABoundedNumberOfEarlierKeysAndAnIdleClusterWakesForThem() {
    useLevel(12);
    IntStream.range(0, 1100).forEach(it -> send("k" + it, new Clear()));
    now++;
    send("last", new Clear());
    assertThat(served.nextDeadlineMillis()).isEqualTo(2100);
    assertThat(served.digest()).isNotZero();
    now += 100;

    assertThat(send("last", new Add("!"))).startsWith("LOUD");

    assertThat(served.parts().sampler().statistics().tables().toString())
        .contains("paxos:keys: 101 rows", "paxos:codes: 101 rows");
    assertThat(send("last", new Clear())).startsWith("KEY_USED").contains("has run");
    served.onTime(new Moment(2, now + 100));
    assertThat(served.parts().tables().gauge().bytes()).isZero();
    assertThat(served.nextDeadlineMillis()).isEqualTo(Timers.NONE);
  }

  @ParameterizedTest
  @ValueSource(ints = {12, 13, 15})
  void anErasureOrALargeResultLeavesOnlyTheCode(int level) throws IOException {
    useLevel(level);
    List.of("Ann", "!Ann", "bug").forEach(it -> send("key of " + it, new Add(it)));
    send("clear", new Clear());
    long digest = served.digest();

    served.parts().tables().calls().onErasure();

    assertThat(new String(restartAs(new Desk()), StandardCharsets.ISO_8859_1))
        .doesNotContain("Ann");
    assertThat(send("key of Ann", new Add("Ann")))
        .startsWith("RESULT_LOST")
        .contains("OutcomeUnknown");
    assertThat(send("key of !Ann", new Add("!Ann"))).startsWith("LOUD").doesNotContain("Ann");
    assertThat(send("key of bug", new Add("bug")))
        .startsWith("APPLY_FAILED")
        .contains("OutcomeUnknown");
    assertThat(served.digest()).isEqualTo(digest);
    served.runner().limitResults(10);
    assertThat(send("large", new Add("a"))).startsWith("Note");
    assertThat(send("large", new Add("a"))).startsWith("RESULT_LOST");
  }

  static final class WithNote extends TableMachine<WithNote.State, WithNote.Request, Object> {
    record State(Tokens ids) {}

    sealed interface Request {}

    record Pay(int amount, Optional<String> note) implements Request, Command<WithNote, Integer> {
      @Override
      public Integer applyTo(WithNote machine, Moment at) {
        if (amount == 0) {
          throw RefusedException.denied("pay more");
        }
        return 100 / (amount + 1);
      }
    }

    record Book(long fromMillis) implements Request, Command<WithNote, String> {
      @Override
      public String applyTo(WithNote machine, Moment at) {
        if (at.timeMillis() < fromMillis) {
          throw new RefusedException("not yet").withRetryAfter(Duration.ofMillis(1));
        }
        return "booked at " + at.timeMillis();
      }
    }
  }

  static final class WithoutNote extends TableMachine<WithoutNote.State, WithoutNote.Pay, Object> {
    record State(Tokens ids) {}

    @RemovedComponents("note")
    record Pay(int amount) implements Command<WithoutNote, Integer> {
      @Override
      public Integer applyTo(WithoutNote machine, Moment at) {
        throw new AssertionError("it has run twice");
      }
    }
  }

  @ParameterizedTest
  @ValueSource(ints = {12, 13, 15})
  void aRepeatThatAnotherReleaseEncodesDifferentlyLearnsThatTheFirstCommandHasRun(int level)
      throws IOException {
    served = serve(new WithNote());
    useLevel(level);
    List.of(9, 0, -1).forEach(it -> send("k" + it, new WithNote.Pay(it, Optional.of("rent"))));
    restartAs(new WithoutNote());
    long digest = served.digest();
    StoredResults.current().setRepeated(false);

    assertThat(send("k9", new WithoutNote.Pay(9)))
        .startsWith("KEY_USED")
        .contains("OutcomeUnknown", "has run, and was applied")
        .doesNotContain("new key");
    assertThat(send("k0", new WithoutNote.Pay(0))).startsWith("KEY_USED").contains("code DENIED");
    assertThat(send("k-1", new WithoutNote.Pay(-1)))
        .startsWith("KEY_USED")
        .contains("code APPLY_FAILED");
    // Earlier releases refuse it as KEY_REUSED, and hash that as a failure that is no repeat.
    Object reply = served.apply(logged("k9", new WithoutNote.Pay(9)), new Moment(1, now));
    assertThat(reply).isInstanceOf(Undone.class);
    assertThat(StoredResults.current().isRepeated()).isFalse();
    assertThat(ApplyFailure.failureOf(reply)).isInstanceOf(OutcomeUnknownException.class);
    assertThat(served.digest()).isEqualTo(digest);
  }

  @ParameterizedTest
  @ValueSource(ints = {9, 0, -1})
  void aUsedKeyHasTheTextThatEarlierClientsKnowAndIsNoLostResult(int firstAmount) {
    served = serve(new WithNote());
    send("k", new WithNote.Pay(firstAmount, Optional.of("rent")));

    Object reply =
        served.apply(logged("k", new WithNote.Pay(5, Optional.empty())), new Moment(1, now));

    RefusedException sent = ((ApplyFailure) reply).asRefusal();
    assertThat(sent)
        .hasMessageStartingWith("the first command with this idempotency key has run, and was ");
    assertThat(ApplyFailure.failureOf(sent))
        .isInstanceOfSatisfying(
            OutcomeUnknownException.class,
            it -> {
              assertThat(it.code()).isEqualTo("KEY_USED");
              assertThat(it.mayBeApplied()).isTrue();
            });
  }

  @Test
  void aUsedKeyIsRecognizedInTheAnswerOfAnEarlierMember() {
    var sent =
        new RefusedException(
                "the first command with this idempotency key has run, and was refused. This one differs from it, and has not run")
            .withCode("LOUD");

    assertThat(List.of(sent, new RefusedException("another command").withCode("KEY_REUSED")))
        .extracting(ApplyFailure::failureOf)
        .allSatisfy(
            it ->
                assertThat(it)
                    .isInstanceOf(OutcomeUnknownException.class)
                    .returns("KEY_USED", Failures::codeOf));
  }

  @Test
  void everyOtherCommandGetsTheSameAnswer() {
    served = serve(new WithNote());

    send("k", new WithNote.Pay(9, Optional.of("rent")));

    assertThat(send("k", new WithNote.Pay(900, Optional.of("tea")))).startsWith("KEY_USED");
    assertThat(send("k", new WithNote.Book(0))).startsWith("KEY_USED");
    assertThat(send("k", new WithNote.Pay(9, Optional.empty())))
        .startsWith("KEY_USED")
        .contains("has not run", "the key was reused");
  }

  @ParameterizedTest
  @CsvSource({"12, not yet", "13, booked at 1010"})
  void aRefusalWithAPauseLeavesTheKeyFreeFromLevel13On(int level, String outcome) {
    served = serve(new WithNote());
    useLevel(level);
    assertThat(send("k", new WithNote.Book(1005))).endsWith("not yet");

    now = 1010;
    assertThat(send("k", new WithNote.Book(1005))).endsWith(outcome);
    now = 1020;
    assertThat(send("k", new WithNote.Book(1005))).endsWith(outcome);
  }

  @Test
  void aKeyOfLevel14KeepsItsOutcomeAtLevel15AndCanThenBeUsedAgain() throws IOException {
    useLevel(14);
    String first = send("k", new Add("a"));
    useLevel(15);
    String second = send("beside it", new Add("b"));
    restartAs(new Desk());

    assertThat(send("k", new Add("a"))).isEqualTo(first);
    assertThat(send("k", new Add("c"))).startsWith("KEY_USED");
    assertThat(send("beside it", new Add("b"))).isEqualTo(second);
    now += 100;
    String third = send("k", new Add("c"));
    assertThat(third).startsWith("Note").isEqualTo(send("k", new Add("c")));
  }

  @ParameterizedTest
  @CsvSource({"14, 0", "15, 808"})
  void aSlotOfManyCommandsAndOneTickRemovesABoundedNumberOfKeys(int level, int left) {
    useLevel(level);
    IntStream.range(0, 9000).forEach(it -> send("k" + it, new Clear()));
    var sessions =
        new OwningSessions<>(
            served, Codec.of(it -> new byte[0], it -> ""), SessionLimits.defaults());
    Moment later = new Moment(2, now + 5000);

    for (int i = 0; i < 100; i++) {
      sessions.apply(SessionRequest.of(0, new SessionCommand.Plain<>(new Clear())), later);
    }
    sessions.apply(SessionRequest.tick(), later);

    assertThat(served.tables().orElseThrow().store().keys())
        .filteredOn(it -> it.table().equals("paxos:used"))
        .extracting(it -> it.rows())
        .containsExactly(left);
  }

  @Test
  void anIdleClusterWakesToRemoveItsKeys() {
    send("k", new Clear());
    assertThat(served.nextDeadlineMillis()).isEqualTo(3000);

    served.onTime(new Moment(2, 3000));

    assertThat(served.parts().tables().gauge().bytes()).isZero();
    assertThat(served.nextDeadlineMillis()).isEqualTo(Timers.NONE);
  }

  static final class Tidy extends TableMachine<Tidy.State, Tidy.Greet, Object> {
    /** Stands for the deployment of a release whose constructor alters a value. */
    static transient volatile boolean strips;

    record State(Tokens ids) {}

    record Greet(String name) implements Command<Tidy, String> {
      Greet {
        name = strips ? name.strip() : name;
      }

      @Override
      public String applyTo(Tidy machine, Moment at) {
        return "hello";
      }
    }
  }

  @Test
  @Tag("full")
  void aRemoteRepeatThatTheMemberAltersIsNotCalledAnotherCommand(@TempDir Path data)
      throws IOException {
    String address = "127.0.0.1:" + Loopback.freePort();
    var settings =
        Settings.of(
            Map.of(
                "id",
                1,
                "members",
                Loopback.members(1).toString(),
                "data",
                data,
                "serve.listen",
                address,
                "segment-bytes",
                "1MiB"));
    var patient = ClientOptions.defaults().withTimeout(Duration.ofMinutes(2));
    try (var replica = Replica.start(new Tidy(), settings);
        var client =
            RemoteClient.builder(new Tidy().service()).options(patient).seeds(address).start()) {
      replica.whenReady().join();
      var greet = new Tidy.Greet("Ann ");
      assertThat(client.call(greet, CallOptions.defaults().withKey("k", DAY)).join())
          .isEqualTo("hello");

      Tidy.strips = true;

      assertThat(Desk.codeOf(client.call(greet, CallOptions.defaults().withKey("k", DAY))))
          .isEqualTo("KEY_USED");
      assertThat(
              Desk.codeOf(
                  client.call(new Tidy.Greet("Bob"), CallOptions.defaults().withKey("k", DAY))))
          .isEqualTo("KEY_USED");
    } finally {
      Tidy.strips = false;
    }
  }

  static final class Later extends TableMachine<Later.State, Later.Batch, Object> {
    record State(Tokens ids) {}

    record Batch() implements Command<Later, Long> {
      @Override
      public Long applyTo(Later machine, Moment at) {
        throw new IllegalStateException("it has run twice");
      }
    }
  }

  @Test
  void aResultThatAnotherReleaseCannotReadIsLostAndNotCompared() throws IOException {
    send("k", new Batch(List.of()));
    restartAs(new Later());
    StoredResults.current().setRepeated(false);

    assertThat(send("k", new Later.Batch())).startsWith("RESULT_LOST");
    assertThat(StoredResults.current().isRepeated()).isTrue();
  }

  @Test
  @SuppressWarnings("unchecked") // it takes the envelopes too
  void aFullMemberAdmitsOnlyRepeatsAndNewKeysThatShrinkTheTables() {
    send("old", new Add("a"));
    var trials = served.trials().orElseThrow();

    assertThat(
            List.of(
                logged("old", new Add("a")),
                logged("new", new Add("!")),
                logged("new", new Clear())))
        .extracting(it -> trials.tryOut(() -> it, null, new Moment(2, now)))
        .containsExactly(Trials.Effect.REPETITION, Trials.Effect.GROWTH, Trials.Effect.SHRINKAGE);
    assertThat(send("new", new Add("b"))).startsWith("Note");
  }

  @Test
  @Tag("full")
  void allMembersRepeatAKeyAtOnceAndAnErasureReachesEachOfThem() {
    try (var cluster = new Replicas(3, id -> new Desk())) {
      Supplier<List<CompletableFuture<Note>>> all =
          () ->
              Stream.of(1, 2, 3)
                  .map(
                      id ->
                          cluster
                              .replica(id)
                              .client()
                              .call(new Add("a"), CallOptions.defaults().withKey("k", DAY)))
                  .toList();

      assertThat(all.get().stream().map(CompletableFuture::join).distinct()).hasSize(1);
      cluster.restartFromSnapshot(3);
      assertThat(all.get().stream().map(CompletableFuture::join).distinct()).hasSize(1);
      cluster.restUntil(cluster.node(1).erase()::isDone);

      assertThat(all.get()).extracting(Desk::codeOf).containsOnly("RESULT_LOST");
      cluster.rest();
      assertThat(cluster.failures()).isEmpty();
    }
  }
}
