package io.github.multipaxos.client.remote;

import static io.github.multipaxos.client.remote.RawClient.exec;
import static io.github.multipaxos.client.remote.RawClient.query;
import static io.github.multipaxos.client.remote.RawClient.request;
import static io.github.multipaxos.client.remote.Site.failure;
import static io.github.multipaxos.client.remote.Site.get;
import static io.github.multipaxos.client.remote.Site.until;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.github.multipaxos.Codec;
import io.github.multipaxos.client.ClientOptions;
import io.github.multipaxos.client.RefusedException;
import io.github.multipaxos.client.Service;
import io.github.multipaxos.client.member.Authorizer;
import io.github.multipaxos.client.member.ClientServer;
import io.github.multipaxos.client.proto.Wire;
import io.github.multipaxos.text.Secret;
import io.github.multipaxos.text.Settings;
import io.github.multipaxos.transport.netty.credentials.ClientContexts;
import io.github.multipaxos.transport.netty.credentials.PemFiles;
import io.github.multipaxos.transport.netty.credentials.RotatingContext;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class SecurityTest {

  private static final Secret PASSWORD = Secret.of("open sesame");

  @TempDir Path directory;

  private final Site site = new Site();

  @AfterEach
  void close() {
    site.close();
  }

  private Throwable refusal(RemoteClient.Builder<String, String, String> builder) {
    var client = site.own(builder.start());
    Throwable refusal = failure(client.query("get"));
    assertThat(refusal).isInstanceOf(RefusedException.class);
    assertThat(failure(client.exec("add"))).isInstanceOf(RefusedException.class);
    assertThat(failure(Watcher.of(client, "", 1).end)).isInstanceOf(RefusedException.class);
    return refusal;
  }

  private static InetAddress[] loopback(String host) throws UnknownHostException {
    return InetAddress.getAllByName("127.0.0.1");
  }

  /** Allows one principal to add, everybody to read the count, and fails for the prefix "bug". */
  private record Rules(String writer) implements Authorizer<String> {
    @Override
    public boolean mayExec(String principal, String command) {
      return principal.equals(writer) && command.equals("add");
    }

    @Override
    public boolean mayQuery(String principal, String query) {
      return query.equals("get");
    }

    @Override
    public boolean mayWatch(String principal, String prefix) {
      if (prefix.equals("bug")) {
        throw new AssertionError("an internal detail");
      }
      return prefix.equals("count");
    }
  }

  @Test
  void followsTheKeyFilesThatSettingsName() throws Exception {
    PemFiles files = new Authority(directory, "clients").client("alice");
    Settings settings =
        Settings.of(
            Map.of(
                "tls.cert-file",
                files.certificateChain(),
                "tls.key-file",
                files.privateKey(),
                "tls.ca-cert-file",
                files.authorities()));

    // The renewal itself waits for a real clock; RotatingCredentialsTest covers it.
    assertThat(Site.to(1).settings(settings)).extracting("tls").isInstanceOf(RotatingContext.class);
  }

  @Test
  void asksTheAuthorizerAboutTheSubjectOfACertificate() throws Exception {
    Authority authority = new Authority(directory, "clients");
    ClientServer server =
        site.own(
            Site.server(site.single())
                .tls(authority.server())
                .authorizer(new Rules("CN=alice"))
                .start());
    var alice = site.own(Site.to(server.port()).tls(authority.client("alice")).start());
    var bob =
        site.own(
            Site.to(server.port()).tls(ClientContexts.presenting(authority.client("bob"))).start());

    assertThat(get(alice.exec("add"))).isEqualTo("1");
    assertThat(failure(bob.exec("add")))
        .hasMessageContaining("'CN=bob' may not send")
        .isInstanceOfSatisfying(RefusedException.class, it -> assertThat(it.isDenied()).isTrue());
    assertThat(failure(alice.exec("other"))).isInstanceOf(RefusedException.class);
    assertThat(get(bob.query("get")).value()).isEqualTo("1");
    assertThat(failure(bob.query("where"))).hasMessageContaining("may not run");
    assertThat(Watcher.of(bob, "count", 9).events()).containsExactly("1");
    assertThat(failure(Watcher.of(bob, "", 9).end)).hasMessageContaining("may not watch");
    assertThat(failure(Watcher.of(bob, "bug", 9).end))
        .hasMessageContaining("may not watch")
        .hasMessageNotContaining("detail");
    assertThat(server.refusals()).isEqualTo(5);
  }

  @Test
  void explainsEachMismatchOfTls() throws Exception {
    Authority authority = new Authority(directory, "clients");
    Authority other = new Authority(directory, "others");
    var member = site.single();
    int port = site.own(Site.server(member).tls(authority.server()).start()).port();
    PemFiles alice = authority.client("alice");
    PemFiles stranger = other.client("stranger");
    Path both =
        Files.writeString(
            directory.resolve("both.crt"),
            Files.readString(authority.file()) + Files.readString(other.file()));

    assertThat(refusal(Site.to(port)))
        .hasMessageContaining("the server uses TLS, and the client does not");
    assertThat(refusal(Site.to(site.serve(member).port()).tls(alice)))
        .hasMessageContaining("the client uses TLS, and the server does not");
    assertThat(refusal(Site.to(port).tls(authority.file())))
        .hasMessageContaining("asks for a certificate");
    assertThat(refusal(Site.to(port).tls(stranger)))
        .hasMessageContaining("does not trust the certificate of the server");
    assertThat(
            refusal(
                Site.to(port)
                    .tls(new PemFiles(stranger.certificateChain(), stranger.privateKey(), both))))
        .hasMessageContaining("clients' authority");

    Authority impostor = new Authority(directory.resolve("impostor"), "clients");
    PemFiles forged = impostor.client("alice");
    Files.writeString(both, Files.readString(authority.file()) + Files.readString(impostor.file()));
    assertThat(
            refusal(
                Site.to(port)
                    .tls(new PemFiles(forged.certificateChain(), forged.privateKey(), both))))
        .hasMessageContaining("clients' authority");
  }

  @Test
  void checksTheHostName() throws Exception {
    Authority authority = new Authority(directory, "clients");
    int port = site.own(Site.server(site.single()).tls(authority.server()).start()).port();
    var builder = Site.to(port).tls(authority.client("alice")).lookup(SecurityTest::loopback);

    assertThat(get(site.own(builder.seeds("A.tally.test:" + port).start()).exec("add")))
        .isEqualTo("1");
    assertThat(refusal(builder.seeds("a.b.tally.test:" + port)))
        .hasMessageContaining("does not name a.b.tally.test");
    assertThat(HostNames.matchName("*.tally.test", "a.tally.test")).isTrue();
    assertThat(HostNames.matchName("*.tally.test", "a.b.tally.test")).isFalse();
    assertThat(HostNames.matchName("*.test", "a.test")).isFalse();
    assertThat(HostNames.matchName("*.tally.test", "tally.test")).isFalse();
    assertThat(HostNames.matchName("a.test", "a.test.")).isTrue();
  }

  @Test
  void admitsCertificatesBesidePasswordsOnlyIfToldTo() throws Exception {
    Authority authority = new Authority(directory, "clients");
    var builder = Site.server(site.single()).port(0).tls(authority.server()).password(PASSWORD);
    int strict = site.own(builder.start()).port();
    int either = site.own(builder.acceptCertificates().start()).port();
    PemFiles alice = authority.client("alice");

    assertThat(refusal(Site.to(strict).tls(alice))).hasMessageContaining("asks for a password");
    assertThat(get(site.own(Site.to(either).tls(alice).start()).exec("add"))).isEqualTo("1");
    assertThat(
            get(
                site.own(Site.to(either).tls(authority.file()).password(PASSWORD).start())
                    .exec("add")))
        .isEqualTo("2");
  }

  @Test
  void explainsAWrongPasswordOrServiceAlthoughASeedIsDown() throws Exception {
    var member = site.single();
    int port = site.own(Site.server(member).password("alice", PASSWORD).start()).port();
    ClientServer down = site.serve(member);
    down.close();

    assertThat(refusal(Site.to(down.port(), port).password("alice", Secret.of("guess"))))
        .hasMessageContaining("wrong user or password")
        .hasMessageNotContaining("guess");
    assertThat(refusal(Site.to(port).password("bob", PASSWORD)))
        .hasMessageContaining("wrong user or password");
    assertThat(
            refusal(
                RemoteClient.builder(
                        Service.of("seats", Codec.strings(), Codec.strings(), Codec.strings()))
                    .seeds("127.0.0.1:" + port)
                    .options(ClientOptions.defaults().withTimeout(Site.LONG))
                    .password("alice", PASSWORD)))
        .hasMessageContaining("runs the service 'tally', not 'seats'");
  }

  @Test
  void usesAnotherSeedIfOneRefuses() throws Exception {
    var member = site.single();
    int wrong = site.own(Site.server(member).password(Secret.of("old")).start()).port();
    int right = site.own(Site.server(member).password(PASSWORD).start()).port();

    var builder = Site.to(wrong, right).stayWithFirstSeed().password(PASSWORD);

    // A client reports the refusal if the other seed takes a second to answer.
    until(() -> get(site.own(builder.start()).query("get").handle((answer, e) -> e == null)));
  }

  @Test
  void slowsDownGuessing() throws Exception {
    ClientServer server = site.own(Site.server(site.single()).password(PASSWORD).start());
    List<RawClient> guessers = new ArrayList<>();
    for (int i = 0; i < 100; i++) {
      guessers.add(site.raw(server));
    }
    for (RawClient guesser : guessers) {
      guesser.send(RawClient.hello("", "guess"));
    }
    List<Wire.Failure.Kind> answers = new ArrayList<>();
    for (RawClient guesser : guessers) {
      answers.add(guesser.next().getGoodbye().getKind());
    }

    assertThat(answers).contains(Wire.Failure.Kind.DENIED, Wire.Failure.Kind.REJECTED);
    assertThat(get(site.own(Site.to(server.port()).password(PASSWORD).start()).exec("add")))
        .isEqualTo("1");
  }

  @Test
  void keepsPlainTextOnLoopback() throws Exception {
    var member = site.single();
    ClientServer server = site.own(Site.server(member).password(PASSWORD).start());

    assertThatThrownBy(() -> site.own(Site.server(member).bind("0.0.0.0").start()))
        .hasMessageContainingAll("trusted-network", "onTrustedNetwork()");
    // This address counts as no loopback address, but would reach only the server above.
    assertThat(refusal(Site.to().seeds("0.0.0.0:" + server.port()).password(PASSWORD)))
        .hasMessageContainingAll("trusted-network", "onTrustedNetwork()");
    assertThat(server.connections()).isZero();
  }

  @Test
  void hidesASessionFromOtherPrincipals() throws Exception {
    ClientServer server =
        site.own(
            Site.server(site.single())
                .password("alice", PASSWORD)
                .password("bob", PASSWORD)
                .start());
    RawClient alice = site.raw(server);
    RawClient again = site.raw(server);
    RawClient bob = site.raw(server);
    long clusterId = alice.logIn("alice", "open sesame").getCluster().getId();
    again.logIn("alice", "open sesame");
    bob.logIn("bob", "open sesame");
    Wire.SessionId session = alice.open();

    for (var attempt :
        List.of(
            exec(session, 1, "add"),
            request().setKeepAlive(session),
            request().setClose(session))) {
      assertThat(bob.call(attempt).getSessionRejection()).isEqualTo("EXPIRED");
    }
    assertThat(again.call(request().setKeepAlive(session).setKey(8)).getSessionRejection())
        .isEqualTo("EXPIRED");
    assertThat(
            again
                .call(request().setKeepAlive(session).setClusterId(clusterId | 1))
                .getSessionRejection())
        .isEqualTo("EXPIRED");
    assertThat(again.call(exec(session, 1, "add")).getResult().toStringUtf8()).isEqualTo("1");
  }

  @Test
  void servesNothingBeforeHello() throws Exception {
    RawClient client = site.raw(site.serve(site.single()));

    client.post(query("get"));

    assertThat(client.next().getGoodbye().getMessage()).contains("send one Hello");
  }
}
