package io.github.multipaxos.system.shop;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

import io.github.multipaxos.Codec;
import io.github.multipaxos.ErrorCodes;
import io.github.multipaxos.Moment;
import io.github.multipaxos.PaxosNode;
import io.github.multipaxos.RejectedException;
import io.github.multipaxos.client.PaxosClient;
import io.github.multipaxos.client.RefusedException;
import io.github.multipaxos.client.Service;
import io.github.multipaxos.client.member.ClientServer;
import io.github.multipaxos.client.member.Endpoint;
import io.github.multipaxos.client.remote.RemoteClient;
import io.github.multipaxos.commit.participant.ParticipantCommand;
import io.github.multipaxos.model.StateHash;
import io.github.multipaxos.session.SessionCommand;
import io.github.multipaxos.session.SessionLimits;
import io.github.multipaxos.session.SessionMachine;
import io.github.multipaxos.session.SessionReply;
import io.github.multipaxos.system.shop.NewShop.Order;
import io.github.multipaxos.system.shop.NewShop.Refund;
import io.github.multipaxos.testkit.cluster.ClusterFixture;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Members and clients of a service that run different releases. */
class ServiceReleasesTest {

  private static final Duration WAIT = Duration.ofSeconds(60);
  private static final SessionLimits LIMITS = SessionLimits.defaults();

  /** Member 1 runs the old release, and member 2 the new one. */
  private final ClusterFixture<Endpoint<?, ?, ?>> cluster =
      new ClusterFixture<>() {
        @Override
        protected Endpoint<?, ?, ?> launch(int id, Consumer<PaxosNode.Builder<?, ?>> place)
            throws IOException {
          return id == 1
              ? Endpoint.start(OldShop.SERVICE, new OldShop(), place)
              : Endpoint.start(NewShop.SERVICE, new NewShop(), place);
        }

        @Override
        protected PaxosNode<?, ?> nodeOf(Endpoint<?, ?, ?> member) {
          return member.node();
        }
      };

  @AfterEach
  void close() {
    cluster.close();
  }

  private <C, R> PaxosClient<C, R, String> remote(
      Service<C, R, String> service, Endpoint<?, ?, ?> at) throws IOException {
    ClientServer server = cluster.own(ClientServer.builder(at).bind("127.0.0.1").port(0).start());
    return cluster.own(
        RemoteClient.builder(service)
            .seeds("127.0.0.1:" + server.port())
            .stayWithFirstSeed()
            .start());
  }

  private static Throwable failureOf(
      PaxosClient<NewShop.Command, ?, ?> client, NewShop.Command command) {
    return catchThrowable(() -> client.exec(command, WAIT).join()).getCause();
  }

  @Test
  void servesBothReleasesOfClientsAndRejectsWhatTheOldMemberCannotRead() throws IOException {
    cluster.found(2);
    var old = cluster.member(1);
    var upgraded = cluster.member(2);
    var newAtOld = remote(NewShop.SERVICE, old);
    var newAtNew = remote(NewShop.SERVICE, upgraded);
    var oldAtNew = remote(OldShop.SERVICE, upgraded);
    // A member announces its names before it proposes anything else.
    newAtOld.exec(new Order(1, Optional.empty()), WAIT).join();
    newAtNew.exec(new Order(2, Optional.empty()), WAIT).join();

    for (int i = 0; i <= LIMITS.maxInFlightCommands(); i++) { // more than the window of a session
      assertThat(failureOf(newAtNew, new Order(3, Optional.of("gift"))))
          .isInstanceOfSatisfying(
              RejectedException.class,
              it -> assertThat(it.code()).isEqualTo(ErrorCodes.UNREADABLE_COMMAND))
          .hasMessageContaining("member 1 cannot read the component Order.note");
    }
    assertThat(failureOf(newAtOld, new Refund(4)))
        .isInstanceOf(RefusedException.class)
        .hasMessageContaining("Refund");

    // The replicas compare their results in between, although the new ones have another component.
    for (long id = 10; id < 10 + StateHash.EVERY_SLOTS; id++) {
      assertThat(newAtNew.exec(new Order(id, Optional.empty()), WAIT).join().ids())
          .containsExactly(id);
      assertThat(oldAtNew.exec(new OldShop.Order(-id), WAIT).join().ids()).containsExactly(-id);
    }
    assertThat(newAtOld.exec(new Order(5, Optional.empty()), WAIT).join().ids())
        .containsExactly(5L);
    assertThat(List.of(old, upgraded))
        .allSatisfy(it -> assertThat(it.node().details().failure()).isEmpty());
  }

  @Test
  void restoresTheSnapshotOfAnUpgradedMemberThatHasAResultOfTheNewRelease() throws IOException {
    Moment at = new Moment(1, 0, 1);
    Codec<NewShop.Reply> replies = NewShop.SERVICE.replies();
    Codec<NewShop.Reply> withNote =
        Codec.of(
            it -> replies.encode(new NewShop.Reply(it.ids(), Optional.of("new"))), replies::decode);
    var upgraded = new SessionMachine<>(new NewShop(), withNote, LIMITS);
    var session =
        ((SessionReply.Opened<?>) upgraded.apply(new SessionCommand.Open<>(1000), at)).session();
    upgraded.apply(new SessionCommand.Exec<>(session, 1, 0, new Order(7, Optional.empty())), at);
    ByteArrayOutputStream snapshot = new ByteArrayOutputStream();
    upgraded.snapshot().writeTo(snapshot);
    OldShop shop = new OldShop();
    var old = new SessionMachine<>(shop, OldShop.SERVICE.replies(), LIMITS);

    old.restore(new ByteArrayInputStream(snapshot.toByteArray()));
    var retried = old.apply(new SessionCommand.Exec<>(session, 1, 0, new OldShop.Order(7)), at);

    assertThat(retried).isInstanceOf(SessionReply.ResultDropped.class);
    assertThat(shop.query(new OldShop.Order(0), at).ids()).containsExactly(7L);
  }

  @Test
  void checksTheCommandsOfAParticipantAndThoseWithoutASession() {
    Codec<NewShop.Command> commands = NewShop.SERVICE.requests();

    assertThat(unreadable(ParticipantCommand.codec(commands), ParticipantCommand.of(new Refund(1))))
        .contains("the type Refund of Command");
    assertThat(
            unreadable(SessionCommand.codec(commands), new SessionCommand.Plain<>(new Refund(1))))
        .contains("the type Refund of Command");
  }

  private static <T> Optional<String> unreadable(Codec<T> codec, T command) {
    assertThat(codec.names()).isEqualTo(NewShop.SERVICE.requests().names());
    return codec
        .checkAgainst(OldShop.SERVICE.requests().names())
        .apply(ByteBuffer.wrap(codec.encode(command)));
  }
}
