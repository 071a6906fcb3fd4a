package io.github.multipaxos.commit.participant;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.github.multipaxos.Codec;
import io.github.multipaxos.ErrorCodes;
import io.github.multipaxos.Moment;
import io.github.multipaxos.OutcomeUnknownException;
import io.github.multipaxos.RejectedException;
import io.github.multipaxos.commit.participant.ParticipantCommand.Kind;
import io.github.multipaxos.failure.NotSkippable;
import io.github.multipaxos.model.Bytes;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Queue;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import javax.transaction.xa.XAException;
import javax.transaction.xa.XAResource;
import javax.transaction.xa.Xid;
import org.assertj.core.api.AbstractThrowableAssert;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** One replica and its resource, with requests that are lost, repeated and late. */
class ParticipantMachineTest {

  private static final Moment AT = new Moment(1, 0);
  private static final Codec<ParticipantCommand<Change>> COMMANDS =
      ParticipantCommand.codec(Change.CODEC);
  private static final Codec<ParticipantReply<Long>> REPLIES =
      ParticipantReply.codec(Codec.longs());
  private static final Change DEBIT = new Change("ann", -30);

  private Accounts accounts = new Accounts();
  private ParticipantMachine<Change, Long> machine =
      new ParticipantMachine<>(accounts, Change.CODEC);

  private final List<ParticipantCommand<Change>> sent = new ArrayList<>();

  /** Each is thrown in place of a reply, after it has run. */
  private final Queue<Supplier<RuntimeException>> faults = new ArrayDeque<>();

  private final ClusterResource<Change> resource =
      ClusterResource.over(this::send, Duration.ofMinutes(5));
  private int ids;

  private CompletableFuture<ParticipantReply<Long>> send(
      ParticipantCommand<Change> command, Duration timeout) {
    sent.add(command);
    return faults.isEmpty()
        ? CompletableFuture.completedFuture(apply(command))
        : CompletableFuture.failedFuture(faults.remove().get());
  }

  private ParticipantReply<Long> apply(ParticipantCommand<Change> command) {
    var reply = machine.apply(COMMANDS.decode(ByteBuffer.wrap(COMMANDS.encode(command))), AT);
    return REPLIES.decode(ByteBuffer.wrap(REPLIES.encode(reply)));
  }

  private ParticipantCommand<Change> last() {
    return sent.get(sent.size() - 1);
  }

  private void loseNextReply(Runnable meanwhile) {
    faults.add(
        () -> {
          apply(last());
          meanwhile.run();
          return new OutcomeUnknownException(ErrorCodes.DEADLINE, "lost");
        });
  }

  private BranchId newId() {
    return new BranchId(7, Bytes.utf8("tx" + ids++), Bytes.utf8("b"));
  }

  private BranchId open(Change... work) throws XAException {
    BranchId branch = newId();
    resource.start(branch, XAResource.TMNOFLAGS);
    for (Change change : work) {
      resource.add(branch, change);
    }
    resource.end(branch, XAResource.TMSUCCESS);
    return branch;
  }

  private BranchId prepared(Change... work) throws XAException {
    BranchId branch = open(work);
    assertThat(resource.prepare(branch)).isEqualTo(XAResource.XA_OK);
    return branch;
  }

  @Test
  void keepsPreparedWorkThoughTheCodecFillsItsArrayAgain() throws XAException {
    ByteBuffer reused = ByteBuffer.allocate("-30 ann".length());
    Codec<Change> reusing =
        Codec.of(it -> reused.put(0, Change.CODEC.encode(it)).array(), Change.CODEC::decode);
    machine = new ParticipantMachine<>(accounts, reusing);

    resource.commit(prepared(DEBIT, new Change("bob", 100)), false);

    assertThat(accounts.balance("ann")).isEqualTo(70);
    assertThat(accounts.balance("bob")).isEqualTo(100);
  }

  /** A resolver would send the decision again, and other resources have carried it out. */
  @Test
  void offersNoSkipOfADecision() throws XAException {
    Accounts failing =
        new Accounts() {
          @Override
          public void commit(Change change, Moment at) {
            throw new ArithmeticException("overflow");
          }

          @Override
          public void rollback(Change change, Moment at) {
            commit(change, at);
          }
        };
    machine = new ParticipantMachine<>(failing, Change.CODEC);

    for (Kind kind : List.of(Kind.COMMIT, Kind.ROLLBACK)) {
      BranchId branch = prepared(new Change("ann", 1));

      assertThatThrownBy(() -> apply(ParticipantCommand.end(kind, branch)))
          .hasMessageContaining("overflow")
          .isInstanceOf(NotSkippable.class);
    }
  }

  private void endOthers(int count) {
    for (int i = 0; i < count; i++) {
      machine.apply(ParticipantCommand.end(Kind.ROLLBACK, newId()), AT);
    }
  }

  private Xid[] listed() throws XAException {
    return resource.recover(XAResource.TMSTARTRSCAN | XAResource.TMENDRSCAN);
  }

  private byte[] snapshot() throws IOException {
    ByteArrayOutputStream out = new ByteArrayOutputStream();
    machine.snapshot().writeTo(out);
    return out.toByteArray();
  }

  private void restart() throws IOException {
    byte[] snapshot = snapshot();
    long digest = machine.digest();
    accounts = new Accounts();
    machine = new ParticipantMachine<>(accounts, Change.CODEC);
    machine.restore(new ByteArrayInputStream(snapshot));
    assertThat(machine.digest()).isEqualTo(digest);
    assertThat(snapshot()).isEqualTo(snapshot);
  }

  private static AbstractThrowableAssert<?, ?> assertFails(int code, ThrowingCallable call) {
    return assertThatThrownBy(call)
        .isInstanceOfSatisfying(XAException.class, e -> assertThat(e.errorCode).isEqualTo(code));
  }

  @BeforeEach
  void deposit() {
    assertThat(apply(ParticipantCommand.of(new Change("ann", 100))).result()).isEqualTo(100);
  }

  @Test
  void aPreparedBranchSurvivesASnapshotAndCommitsOnce() throws Exception {
    BranchId branch = prepared(DEBIT, new Change("bob", 30));
    restart();

    assertThat(listed()).containsExactly(branch);
    assertThat(resource.recover(XAResource.TMNOFLAGS)).isEmpty();
    assertThat(accounts.balance("bob")).isZero();
    resource.commit(branch, false);
    resource.commit(branch, false);
    assertFails(XAException.XAER_NOTA, () -> resource.rollback(branch));
    assertThat(accounts.balance("ann")).isEqualTo(70);
    assertThat(accounts.balance("bob")).isEqualTo(30);
    assertThat(listed()).isEmpty();
  }

  @Test
  void aNoReleasesTheEarlierCommandsAndStaysANo() throws Exception {
    BranchId branch = open(DEBIT, new Change("ann", -80));

    assertFails(XAException.XA_RBINTEGRITY, () -> resource.prepare(branch))
        .hasMessage("insufficient funds");
    assertThat(accounts.balance("ann")).isEqualTo(100);
    apply(ParticipantCommand.of(new Change("ann", 100)));
    apply(last());
    assertThat(listed()).isEmpty();
  }

  @ParameterizedTest
  @ValueSource(ints = {0, Branches.REMEMBERED - 1, Branches.REMEMBERED, Branches.REMEMBERED + 1})
  void aCopyOfAPrepareHasNoEffectAfterTheCommit(int others) throws Exception {
    BranchId branch = prepared(DEBIT);
    ParticipantCommand<Change> copy = last();
    apply(copy);
    resource.commit(branch, false);
    endOthers(others);
    restart();

    apply(copy);
    assertThat(listed()).isEmpty();
    assertThat(accounts.balance("ann")).isEqualTo(70);
  }

  @ParameterizedTest
  @ValueSource(ints = {0, Branches.REMEMBERED})
  void aPrepareThatItsRollbackOvertookHasNoEffect(int others) throws Exception {
    BranchId branch = open(DEBIT);
    faults.add(() -> new IllegalStateException("the connection broke"));
    assertFails(XAException.XAER_RMFAIL, () -> resource.prepare(branch));
    ParticipantCommand<Change> late = last();
    resource.rollback(branch);
    endOthers(others);

    apply(late);
    assertThat(listed()).isEmpty();
    assertThat(accounts.balance("ann")).isEqualTo(100);
  }

  @Test
  void eachStepIsRepeatedAfterALostReply() throws Exception {
    loseNextReply(() -> {});
    BranchId first = prepared(DEBIT);
    loseNextReply(() -> {});
    resource.commit(first, false);
    BranchId second = prepared(DEBIT);
    loseNextReply(() -> {});
    resource.rollback(second);
    loseNextReply(() -> {});
    resource.commit(open(DEBIT), true);

    assertThat(accounts.balance("ann")).isEqualTo(40);
    assertFails(XAException.XA_HEURRB, () -> resource.commit(second, false));
    assertFails(XAException.XAER_NOTA, () -> resource.commit(newId(), false));
  }

  @Test
  void anIdleResourceRenewsItsTicket() throws Exception {
    endOthers(Branches.REMEMBERED + 1);

    resource.commit(prepared(DEBIT), false);
    assertThat(accounts.balance("ann")).isEqualTo(70);
  }

  @Test
  void aForgottenCommitInOnePhaseIsNeitherRepeatedNorCalledRolledBack() throws Exception {
    loseNextReply(() -> endOthers(Branches.REMEMBERED));

    assertFails(XAException.XAER_RMFAIL, () -> resource.commit(open(DEBIT), true));
    assertThat(accounts.balance("ann")).isEqualTo(70);
  }

  @Test
  void aRejectedPrepareIsARollbackOnlyIfNoReplyWasLost() {
    faults.add(() -> new RejectedException(ErrorCodes.TOO_LARGE, "too large"));
    assertFails(XAException.XA_RBOTHER, () -> resource.prepare(open(DEBIT)))
        .hasMessageContaining("too large");

    loseNextReply(() -> {});
    faults.add(() -> new RejectedException(ErrorCodes.STOPPED, "closed"));
    assertFails(XAException.XAER_RMFAIL, () -> resource.prepare(open(DEBIT)));
  }

  @Test
  @Tag("full")
  void theStateIsBounded() throws Exception {
    endOthers(Branches.REMEMBERED);
    ids = 100_000;
    endOthers(Branches.REMEMBERED);
    int size = snapshot().length;
    endOthers(Branches.REMEMBERED);
    assertThat(snapshot()).hasSize(size);

    Change huge = new Change("x".repeat(Branches.MAX_BYTES / 2), 0);
    assertFails(XAException.XA_RBTRANSIENT, () -> prepared(huge, huge));
    for (int i = 0; i < Branches.MAX_PREPARED; i++) {
      prepared(new Change("bob", 1));
    }
    assertFails(XAException.XA_RBTRANSIENT, () -> prepared(DEBIT))
        .hasMessageContaining("at most 1000 prepared branches");
    ParticipantCommand<Change> copy = last();
    resource.rollback(listed()[0]);
    apply(copy);
    assertThat(accounts.balance("ann")).isEqualTo(100);
    prepared(DEBIT);
  }

  @Test
  void branchesThatSendNothingNeedNoCluster() throws Exception {
    assertThat(resource.prepare(open())).isEqualTo(XAResource.XA_RDONLY);
    BranchId branch = open(DEBIT);
    assertFails(XAException.XAER_DUPID, () -> resource.start(branch, XAResource.TMNOFLAGS));
    resource.rollback(branch);

    assertThatThrownBy(() -> resource.add(branch, DEBIT)).hasMessageContaining("is not open");
    assertFails(XAException.XAER_NOTA, () -> resource.prepare(branch));
    assertThat(sent).isEmpty();
  }

  @Test
  void theDigestCoversTheBranches() throws Exception {
    apply(ParticipantCommand.of(new Change("bob", 0)));
    long before = machine.digest();
    prepared(new Change("bob", 1));

    assertThat(machine.digest()).isNotEqualTo(before);
    assertThat(machine.innermost()).isSameAs(accounts);
  }

  @Test
  void aDamagedCommandIsRefusedByTheCodecOrHarmless() throws Exception {
    prepared(DEBIT, DEBIT);
    byte[] valid = COMMANDS.encode(last());
    Codec<ParticipantCommand<byte[]>> codec = ParticipantCommand.codec(Codec.bytes());
    Random random = new Random(1);
    int refused = 0;
    for (int i = 0; i < 2000; i++) {
      byte[] damaged = Arrays.copyOf(valid, i % 2 == 0 ? valid.length : 1 + random.nextInt(99));
      damaged[random.nextInt(damaged.length)] = (byte) random.nextInt();
      try {
        assertThat(codec.encode(codec.decode(ByteBuffer.wrap(damaged)))).isEqualTo(damaged);
      } catch (IllegalArgumentException e) {
        assertThat(e).hasMessageStartingWith("not a command of a ParticipantMachine");
        refused++;
      }
    }
    assertThat(refused).isPositive();
  }

  @Test
  void theSnapshotOfAnUnwrappedStateMachineIsRefused() throws Exception {
    ByteArrayOutputStream out = new ByteArrayOutputStream();
    accounts.snapshot().writeTo(out);

    assertThatThrownBy(() -> machine.restore(new ByteArrayInputStream(out.toByteArray())))
        .hasMessageContaining("not written by a ParticipantMachine");
  }
}
