package io.github.multipaxos.commit.participant;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.github.multipaxos.Codec;
import io.github.multipaxos.Moment;
import io.github.multipaxos.PaxosNode;
import io.github.multipaxos.RejectedException;
import io.github.multipaxos.client.ClientOptions;
import io.github.multipaxos.client.RefusedException;
import io.github.multipaxos.client.Service;
import io.github.multipaxos.client.member.Endpoint;
import io.github.multipaxos.client.member.ServiceMachine;
import io.github.multipaxos.commit.participant.ParticipantCommand.Kind;
import io.github.multipaxos.model.Bytes;
import io.github.multipaxos.session.SessionId;
import io.github.multipaxos.testkit.cluster.ClusterFixture;
import io.github.multipaxos.watch.Feed;
import io.github.multipaxos.wrapper.Wrapper;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import javax.transaction.xa.XAException;
import javax.transaction.xa.XAResource;
import org.junit.jupiter.api.Test;

/** A participant that is reached through clients. */
class ParticipantServiceTest {

  private static final ClientOptions PATIENT =
      ClientOptions.defaults().withTimeout(Duration.ofMinutes(1));
  private static final Service<Change, Long, String> ACCOUNTS =
      Service.of("accounts", Change.CODEC, Codec.longs(), Codec.strings())
          .withValidator(
              change -> {
                if (change.account().isEmpty()) {
                  throw new IllegalArgumentException("name an account");
                }
              })
          .withVersions(change -> change.account().equals("new") ? 37 : 1);

  private static final class Served extends Accounts
      implements ServiceMachine<Change, Long, String> {
    private final Feed<String> feed = Feed.retaining(1024, String::length);
    private final List<String> calls = new ArrayList<>();

    @Override
    public Long query(Change query, Moment at) {
      return balance(query.account());
    }

    @Override
    public Feed<String> feed() {
      return feed;
    }

    @Override
    public Long apply(Change change, SessionId session, Moment at) {
      calls.add("apply " + session);
      return apply(change, at);
    }

    @Override
    public void onSessionEnd(SessionId session, boolean hasExpired, Moment at) {
      calls.add("end " + session + " " + hasExpired);
    }

    @Override
    public void onTime(Moment at) {
      calls.add("time " + at.timeMillis());
    }

    @Override
    public long nextDeadlineMillis() {
      return Long.MAX_VALUE - 1;
    }

    @Override
    public int digestVersion() {
      return 3;
    }

    @Override
    public int newestCommandVersion() {
      return 2;
    }
  }

  /** Has one name, and takes each text for a name. */
  private record Named(String name) implements Codec<String> {
    @Override
    public byte[] encode(String text) {
      return Codec.strings().encode(text);
    }

    @Override
    public String decode(ByteBuffer bytes) {
      return Codec.strings().decode(bytes);
    }

    @Override
    public Set<String> names() {
      return Set.of(name);
    }

    @Override
    public Function<ByteBuffer, Optional<String>> checkAgainst(Set<String> names) {
      return bytes -> Optional.of(decode(bytes)).filter(it -> !names.contains(it));
    }

    @Override
    public Codec<String> withNulls() {
      return name.equals("nullable") ? Codec.of(text -> new byte[0], bytes -> null) : this;
    }
  }

  private static BranchId open(ClusterResource<Change> resource, String name, Change change)
      throws XAException {
    BranchId branch = new BranchId(7, Bytes.utf8(name), Bytes.EMPTY);
    resource.start(branch, XAResource.TMNOFLAGS);
    resource.add(branch, change);
    return branch;
  }

  @Test
  void repliesCarryNullsIfTheResultsDo() {
    var replies = ParticipantReply.codec(new Named("nullable")).withNulls();

    byte[] bytes = replies.encode(new Replies.Plain<>(null));

    assertThat(replies.decode(ByteBuffer.wrap(bytes)).result()).isNull();
  }

  @Test
  void aCommandThatTheCodecRefusesRollsItsBranchBack() throws Exception {
    Codec<Change> strict = Codec.of(it -> Codec.strings().encode(it.account()), bytes -> null);
    var builder =
        PaxosNode.builder(
            new ParticipantMachine<>(new Accounts(), strict), ParticipantCommand.codec(strict));
    try (var node = ClusterFixture.alone(builder).start()) {
      ClusterResource<Change> resource = ClusterResource.of(node, Duration.ofMinutes(1));
      BranchId branch = open(resource, "credit", new Change(null, 5));

      assertThatThrownBy(() -> resource.commit(branch, true))
          .hasCauseInstanceOf(RejectedException.class)
          .isInstanceOfSatisfying(
              XAException.class, it -> assertThat(it.errorCode).isEqualTo(XAException.XA_RBOTHER));
    }
  }

  @Test
  void aBranchOutlivesItsClientAndBadRequestsAreRefused() throws Exception {
    try (var endpoint =
            Endpoint.start(
                ParticipantService.of(ACCOUNTS),
                ParticipantService.machine(ACCOUNTS, new Served()),
                ClusterFixture::alone);
        var client = endpoint.client(PATIENT)) {
      BranchId branch;
      try (var first = endpoint.client(PATIENT)) {
        ClusterResource<Change> resource = ClusterResource.of(first);
        branch = open(resource, "credit", new Change("ann", 5));
        resource.prepare(branch);
      }
      ClusterResource<Change> resource = ClusterResource.of(client);

      assertThatThrownBy(() -> resource.prepare(open(resource, "invalid", new Change("", 1))))
          .hasMessageContaining("name an account");
      assertThatThrownBy(() -> resource.prepare(open(resource, "early", new Change("new", 1))))
          .hasMessageContaining("needs command version 37");
      assertThatThrownBy(client.query(ParticipantCommand.end(Kind.COMMIT, branch))::join)
          .hasCauseInstanceOf(RefusedException.class);
      assertThat(resource.recover(XAResource.TMSTARTRSCAN)).containsExactly(branch);
      resource.commit(branch, false);
      assertThat(client.query(ParticipantCommand.of(new Change("ann", 0))).join().value().result())
          .isEqualTo(5);
    }
  }

  @Test
  void sessionsTimeAndVersionsReachTheApplication() {
    Served served = new Served();
    var machine = ParticipantService.machine(ACCOUNTS, served);
    SessionId session = new SessionId(4, 0);
    Moment at = new Moment(5, 6);

    machine.onTime(at);
    machine.apply(ParticipantCommand.of(new Change("ann", 1)), session, at);
    machine.onSessionEnd(session, true, at);

    assertThat(served.calls).containsExactly("time 6", "apply 4-0", "end 4-0 true");
    assertThat(machine.nextDeadlineMillis()).isEqualTo(served.nextDeadlineMillis());
    assertThat(machine.digestVersion()).isEqualTo(3);
    assertThat(machine.newestCommandVersion()).isEqualTo(2);
    assertThat(machine.feed()).isSameAs(served.feed());
    assertThat(machine.innermost()).isSameAs(served);
    assertThat(Wrapper.of(machine).map(Wrapper::kind)).contains("participant");
  }

  @Test
  void passesOnTheNamesOfRequestsAndReplies() {
    var service =
        ParticipantService.of(
            Service.of("named", new Named("request"), new Named("reply"), Codec.strings()));
    Function<ParticipantCommand<String>, Optional<String>> unreadable =
        it ->
            service
                .requests()
                .checkAgainst(Set.of("old"))
                .apply(ByteBuffer.wrap(service.requests().encode(it)));

    assertThat(service.requests().names()).containsExactly("request");
    assertThat(service.replies().names()).containsExactly("reply");
    assertThat(unreadable.apply(ParticipantCommand.of("old"))).isEmpty();
    assertThat(unreadable.apply(ParticipantCommand.of("new"))).contains("new");
    BranchId branch = new BranchId(1, Bytes.utf8("transaction"), Bytes.EMPTY);
    assertThat(
            unreadable.apply(
                ParticipantCommand.prepare(Kind.PREPARE, branch, 0, List.of("old", "new"))))
        .contains("new");
  }
}
