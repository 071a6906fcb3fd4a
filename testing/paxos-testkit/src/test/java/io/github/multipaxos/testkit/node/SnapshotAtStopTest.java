package io.github.multipaxos.testkit.node;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.multipaxos.Codec;
import io.github.multipaxos.Consistency;
import io.github.multipaxos.Moment;
import io.github.multipaxos.PaxosConfig;
import io.github.multipaxos.PaxosNode;
import io.github.multipaxos.log.FileLogOptions;
import io.github.multipaxos.session.SessionCommand;
import io.github.multipaxos.session.SessionId;
import io.github.multipaxos.session.SessionLimits;
import io.github.multipaxos.session.SessionMachine;
import io.github.multipaxos.session.SessionReply;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Rule L16: an orderly stop spares a store on disk with sessions the replay. */
class SnapshotAtStopTest {

  @TempDir Path root;

  private final Sites sites = new Sites();
  private final List<Member> members = new ArrayList<>();
  private final PaxosConfig.Builder config = PaxosConfig.builder();
  private String addresses = "1=localhost:1";

  /** One start of a member, which notes the commands that it applies. */
  private final class Member extends WordFiles {
    final List<String> applied = new ArrayList<>();
    final PaxosNode<SessionCommand<String>, SessionReply<String>> node;
    boolean isFull;

    Member(int id) throws IOException {
      super(root.resolve("store-" + id), true);
      var sessions = new SessionMachine<>(this, Codec.strings(), SessionLimits.defaults());
      node =
          sites.start(
              id,
              PaxosNode.builder(sessions, SessionCommand.codec(Codec.strings()))
                  .diskState(this)
                  .self(id)
                  .members(addresses)
                  .config(config.build())
                  .log(sites.newLog(root.resolve("log-" + id), FileLogOptions.DEFAULT)));
      members.add(this);
    }

    @Override
    public String apply(String word, Moment at) {
      applied.add(word);
      return super.apply(word, at);
    }

    @Override
    public void linkInto(Path directory) throws IOException {
      if (isFull) {
        throw new IOException("No space left on device");
      }
      super.linkInto(directory);
    }

    /** Sends a command in a new session, and returns it for a retry. */
    SessionCommand<String> write(String word) {
      node.whenReady().join();
      var opened = node.propose(new SessionCommand.Open<>(600_000)).join();
      SessionId session = ((SessionReply.Opened<String>) opened).session();
      SessionCommand<String> command = new SessionCommand.Exec<>(session, 1, 0, word);
      node.propose(command).join();
      return command;
    }

    List<String> appliedByNow() {
      node.whenReady().join();
      return node.read(Consistency.LINEARIZABLE, () -> List.copyOf(applied)).join();
    }
  }

  private Member start(int id) {
    try {
      return new Member(id);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private List<Member> startThree() {
    addresses = "1=localhost:1,2=localhost:2,3=localhost:3";
    return Stream.of(1, 2, 3).map(this::start).toList();
  }

  @AfterEach
  void closeNodes() {
    members.forEach(it -> it.node.close());
  }

  @Test
  void aRestartAppliesNothingAgainCopiesNoFileAndAnswersARetry() throws IOException {
    Member before = start(1);
    SessionCommand<String> command = before.write("a");
    Path file = Files.createLink(root.resolve("link"), before.home.resolve("a"));
    before.node.close();

    Member after = start(1);
    after.node.whenReady().join();

    assertThat(after.node.propose(command).join()).isEqualTo(new SessionReply.Applied<>("a"));
    assertThat(after.applied).isEmpty();
    assertThat(Files.isSameFile(after.home.resolve("a"), file)).isTrue();
  }

  @Test
  void theLastMemberTakesOneAlthoughNobodyTakesOverItsLeadership() {
    List<Member> before = startThree();
    before.getFirst().write("a");
    before.forEach(Member::appliedByNow);

    before.forEach(it -> it.node.close());

    assertThat(startThree()).allSatisfy(it -> assertThat(it.appliedByNow()).isEmpty());
  }

  @Test
  void aStateThatNoMajorityHasConfirmedGetsNone() {
    List<Member> three = startThree();
    Member last = three.getFirst();
    last.write("a");
    last.write("b");
    three.get(1).node.close();
    three.get(2).node.close();
    sites.driver().advance(Duration.ofSeconds(5));

    last.node.close();

    assertThat(startThree().getFirst().appliedByNow()).containsExactly("a", "b");
  }

  @ParameterizedTest
  @ValueSource(strings = {"full disk", "no close timeout", "snapshots on request"})
  void aStartWithoutOneReplaysAndStillAnswersARetry(String obstacle) {
    switch (obstacle) {
      case "no close timeout" -> config.closeTimeout(Duration.ZERO);
      case "snapshots on request" -> config.snapshotBytes(0);
      default -> {}
    }
    Member before = start(1);
    SessionCommand<String> command = before.write("a");
    before.isFull = obstacle.equals("full disk");
    long began = sites.driver().nanos();
    before.node.close();
    assertThat(Duration.ofNanos(sites.driver().nanos() - began)).isLessThan(Duration.ofSeconds(1));

    Member after = start(1);
    after.node.whenReady().join();

    assertThat(after.node.propose(command).join()).isEqualTo(new SessionReply.Applied<>("a"));
    assertThat(after.applied).containsExactly("a");
  }
}
