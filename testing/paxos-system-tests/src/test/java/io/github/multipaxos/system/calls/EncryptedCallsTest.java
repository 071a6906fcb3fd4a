package io.github.multipaxos.system.calls;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.multipaxos.replica.Replica;
import io.github.multipaxos.testkit.process.Wait;
import io.github.multipaxos.text.Settings;
import io.github.multipaxos.transport.netty.Loopback;
import io.netty.pkitesting.CertificateBuilder;
import io.netty.pkitesting.X509Bundle;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManager;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The port for calls with TLS and the certificates of clients (rule SV14). */
class EncryptedCallsTest {
  private static final String TOP_UP = "{'tenant':'acme','credit':1}";

  private final int port = Loopback.freePort();
  private final int statusPort = Loopback.freePort();
  private X509Bundle authority;
  private Replica<?, ?, ?> replica;

  @TempDir Path directory;

  @BeforeEach
  void start() throws Exception {
    authority =
        new CertificateBuilder().subject("CN=ca").setIsCertificateAuthority(true).buildSelfSigned();
    X509Bundle own =
        new CertificateBuilder()
            .subject("CN=port")
            .addSanIpAddress("127.0.0.1")
            .buildIssuedBy(authority);
    Map<String, Object> all = new HashMap<>(Map.of("development", true));
    all.put("data", directory.resolve("data"));
    all.put("status.listen", "127.0.0.1:" + statusPort);
    all.put("serve.http.listen", "127.0.0.1:" + port);
    all.put("serve.tls.cert-file", save("crt", own.getCertificatePEM()));
    all.put("serve.tls.key-file", save("key", own.getPrivateKeyPEM()));
    all.put("serve.tls.ca-cert-file", save("ca", authority.getCertificatePEM()));
    replica =
        Replica.builder(new Credits())
            .settings(Settings.of(all))
            .authorizer(new CallAccessTest.Writer("CN=teller"))
            .start();
    replica.whenReady().join();
  }

  @AfterEach
  void stop() {
    replica.close();
  }

  private String save(String name, String text) throws IOException {
    return Files.writeString(directory.resolve(name), text).toString();
  }

  private SSLContext contextOf(X509Bundle own) throws Exception {
    SSLContext context = SSLContext.getInstance("TLS");
    context.init(
        own == null ? null : own.toKeyManagerFactory().getKeyManagers(),
        new TrustManager[] {authority.toTrustManager()},
        null);
    return context;
  }

  private X509Bundle issue(String subject) throws Exception {
    return new CertificateBuilder().subject(subject).buildIssuedBy(authority);
  }

  private Caller.Answer topUp(SSLContext context) throws IOException {
    try (Caller caller = new Caller(context.getSocketFactory().createSocket("127.0.0.1", port))) {
      return caller.call("TopUp", TOP_UP);
    }
  }

  @Test
  void theSubjectOfACertificateIsThePrincipal() throws Exception {
    assertThat(topUp(contextOf(null)).problem(401, "DENIED", false)).contains("a certificate");
    topUp(contextOf(issue("CN=auditor"))).problem(403, "DENIED", false);
    topUp(contextOf(issue("CN=teller"))).result();
    try (Caller operator = new Caller(statusPort)) {
      assertThat(operator.ask("GET /status").result()).contains("serveCertificateValidSeconds");
    }
  }

  @Test
  void aCertificateThatHasExpiredOpensNoResumedSession() throws Exception {
    X509Bundle brief =
        new CertificateBuilder()
            .subject("CN=teller")
            .notAfter(Instant.now().plusSeconds(3))
            .buildIssuedBy(authority);
    SSLContext context = contextOf(brief);
    Instant end = brief.getCertificate().getNotAfter().toInstant();
    List<Integer> late = new ArrayList<>();

    Wait.await("the first call after the expiry")
        .until(
            () -> {
              boolean hasExpired = Instant.now().isAfter(end);
              try {
                int status = topUp(context).status();
                return hasExpired && late.add(status);
              } catch (IOException e) { // A slow machine has got no session to resume.
                return hasExpired;
              }
            });

    assertThat(late).doesNotContain(200);
  }

  @Test
  void aLargeRequestBehindTheHandshakeGetsItsRefusal() throws Exception {
    String json = TOP_UP + " ".repeat(1 << 20);
    for (int attempt = 0; attempt < 30; attempt++) {
      Socket socket = contextOf(authority).getSocketFactory().createSocket("127.0.0.1", port);
      try (Caller caller = new Caller(socket)) {
        caller.call("TopUp", json).problem(413, "TOO_LARGE", false);
      }
    }
  }

  @Test
  void theCommandChecksTheNameOfTheHost() throws Exception {
    X509Bundle teller = issue("CN=teller");
    String[] words = {
      "call",
      "Clear",
      "--tls-ca-cert-file=" + directory.resolve("ca"),
      "--tls-cert-file=" + save("teller.crt", teller.getCertificatePEM()),
      "--tls-key-file=" + save("teller.key", teller.getPrivateKeyPEM())
    };

    CallCommandTest.paxosOn("127.0.0.1:" + port, 0, words);
    assertThat(CallCommandTest.paxosOn("localhost:" + port, 69, words)).contains("names that host");
  }

  @Test
  void aFloodOfHandshakesDisplacesNeitherAProbeNorACaller() throws Exception {
    SSLContext teller = contextOf(issue("CN=teller"));
    List<Socket> stalled = new ArrayList<>();
    try (Caller slowProbe = new Caller(statusPort).send("GET /live HTTP/1.1\r\n");
        ExecutorService threads = Executors.newCachedThreadPool()) {
      List<Future<Caller.Answer>> answers = new ArrayList<>();
      for (int i = 0; i < 150; i++) {
        stalled.add(new Socket(InetAddress.getLoopbackAddress(), port));
        stalled.getLast().getOutputStream().write(22); // the first byte of a handshake
      }
      assertThat(slowProbe.send("\r\n").read().status()).isEqualTo(200);
      Callable<Caller.Answer> call = () -> topUp(teller);
      for (int i = 0; i < 120; i++) {
        answers.add(threads.submit(call));
      }

      for (Future<Caller.Answer> answer : answers) {
        try (Caller probe = new Caller(statusPort)) {
          assertThat(probe.ask("GET /live").status()).isEqualTo(200);
        }
        assertThat(answer.get().status()).isEqualTo(200);
      }
    } finally {
      for (Socket socket : stalled) {
        socket.close();
      }
    }
  }
}
