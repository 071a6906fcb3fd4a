package io.github.multipaxos.replica;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.multipaxos.Codec;
import io.github.multipaxos.MembershipEdit;
import io.github.multipaxos.Moment;
import io.github.multipaxos.NodeWarning;
import io.github.multipaxos.client.envelope.Keyed;
import io.github.multipaxos.client.envelope.Removal;
import io.github.multipaxos.codec.Masked;
import io.github.multipaxos.replica.member.ReplicaHandle;
import io.github.multipaxos.request.Command;
import io.github.multipaxos.table.Deadlines;
import io.github.multipaxos.table.Table;
import java.time.Duration;
import org.junit.jupiter.api.Test;

/** What a member tells operators has no value of a command, and no key of a masked table. */
class UnquotedValuesTest {

  private static final String SECRET = "hunter2";

  record State(@Masked Table<String, Long> uses, @Masked Deadlines<String> ends) {}

  sealed interface Request {}

  record Use(String token) implements Request, Command<Vault, Boolean> {
    @Override
    public Boolean applyTo(Vault vault, Moment at) {
      return vault.state().uses().put(token, 1L) == null;
    }
  }

  record End(String token) implements Request, Command<Vault, Boolean> {
    @Override
    public Boolean applyTo(Vault vault, Moment at) {
      vault.state().ends().schedule(token, at.timeMillis());
      return true;
    }
  }

  record Break(String token) implements Request, Command<Vault, Boolean> {
    @Override
    public Boolean applyTo(Vault vault, Moment at) {
      throw new NoClassDefFoundError("Missing");
    }
  }

  /** Its timers stay due, and its migration fails. */
  static final class Vault extends TableMachine<State, Request, Object> {
    private final int version;

    Vault(int version, Runnable work) {
      this.version = version;
      onDue(
          State::ends,
          (token, at) -> {
            work.run();
            state().ends().schedule(token, at.timeMillis());
          });
      if (version == 2) {
        declareMigration(
            2,
            State::uses,
            (token, uses, at) -> {
              throw new IllegalStateException();
            });
      }
    }

    @Override
    public int newestCommandVersion() {
      return version;
    }
  }

  private static DrivenReplicas start() {
    var cluster = new DrivenReplicas(1, () -> new Vault(1, () -> {}));
    cluster.rest();
    return cluster;
  }

  @Test
  void aStopNamesTheTypeAndTheSizeOfItsCommand() {
    try (var cluster = start()) {
      var _ = cluster.replica(1).propose(new Break(SECRET));
      cluster.rest();

      assertThat(cluster.failure(1).orElseThrow())
          .containsPattern("at slot \\d+.*The command: Break \\(\\d+ bytes\\)\\. .*skip-commands=")
          .doesNotContain(SECRET);
    }
  }

  @Test
  @SuppressWarnings("unchecked") // the codec also carries the library's own commands
  void theCodecNamesTheCommandWithinAnIdempotencyKey() {
    var codec = (Codec<Object>) (Codec<?>) new Vault(1, () -> {}).service().requests();

    assertThat(codec.describe(new Keyed(SECRET, 1, new Use(SECRET), null))).isEqualTo("Use");
    assertThat(codec.describe(new Removal("mails", 7))).contains("mails");
  }

  @Test
  void aStalledMigrationHidesTheKeyOfAMaskedTable() {
    try (var cluster = start()) {
      cluster.propose(1, new Use(SECRET));
      cluster.start(1, () -> new Vault(2, () -> {}));
      cluster.rest();
      cluster.node(1).changeMembers(MembershipEdit::upgrade).join();
      cluster.rest();

      var _ =
          cluster
              .node(1)
              .whileLeading(ReplicaHandle.of(cluster.replica(1)).migrator().orElseThrow());
      cluster.rest();

      assertThat(cluster.warnings(1, NodeWarning.MIGRATION_STALLED))
          .singleElement()
          .asString()
          .contains("fails for the row '***'");
    }
  }

  @Test
  void aStalledTimerHidesTheKeyOfMaskedDeadlines() {
    try (var cluster = start()) {
      cluster.start(1, () -> new Vault(1, () -> cluster.process(1).spend(20_000_000)));
      cluster.rest();
      cluster.propose(1, new End(SECRET));

      cluster.driver.advance(Duration.ofSeconds(62));

      assertThat(cluster.warnings(1, NodeWarning.TIMER_STALLED))
          .singleElement()
          .asString()
          .contains("a timer of State.ends with the key ***");
    }
  }
}
