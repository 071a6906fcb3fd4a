package io.github.multipaxos.examples.kv;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.github.multipaxos.PaxosConfig;
import io.github.multipaxos.examples.kv.resp.ClientOptions;
import io.github.multipaxos.examples.kv.resp.ClientSecurity;
import io.github.multipaxos.examples.kv.resp.Password;
import io.github.multipaxos.log.FileLog;
import io.github.multipaxos.log.FileLogOptions;
import io.github.multipaxos.transport.netty.Loopback;
import io.github.multipaxos.transport.netty.NettyOptions;
import io.github.multipaxos.transport.netty.NettyTransport;
import io.github.multipaxos.transport.netty.Tls;
import io.github.multipaxos.transport.netty.credentials.PemFiles;
import io.netty.pkitesting.CertificateBuilder;
import io.netty.pkitesting.X509Bundle;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.KeyStore;
import java.time.Duration;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import redis.clients.jedis.DefaultJedisClientConfig;
import redis.clients.jedis.Jedis;
import redis.clients.jedis.RedisProtocol;
import redis.clients.jedis.SslOptions;
import redis.clients.jedis.exceptions.JedisConnectionException;
import redis.clients.jedis.exceptions.JedisDataException;

/** A real Redis client, and a server with a certificate and a password. */
class EncryptedClientsTest {

  private static final int TIMEOUT_MILLIS = 30_000;
  private static final char[] STORE_PASSWORD = "changeit".toCharArray();

  @TempDir private Path directory;
  private X509Bundle authority;
  private ServerLifecycle server;

  @BeforeEach
  void start() throws Exception {
    authority =
        new CertificateBuilder()
            .subject("CN=authority")
            .setIsCertificateAuthority(true)
            .buildSelfSigned();
    X509Bundle node =
        new CertificateBuilder()
            .subject("CN=node")
            .addSanIpAddress("127.0.0.1")
            .buildIssuedBy(authority);
    PemFiles files =
        new PemFiles(
            Files.writeString(directory.resolve("node.crt"), node.getCertificatePEM()),
            Files.writeString(directory.resolve("node.key"), node.getPrivateKeyPEM()),
            Files.writeString(directory.resolve("ca.crt"), authority.getCertificatePEM()));
    Tls tls = Tls.fromPem(files.certificateChain(), files.privateKey(), files.authorities());
    ClientSecurity security =
        new ClientSecurity(Optional.of(files), Optional.of(new Password("secret")));
    server =
        ServerLifecycle.start(
            new KvNode.Settings("test", 1, Loopback.members(1), PaxosConfig.defaults()),
            FileLog.in(directory.resolve("data"), FileLogOptions.DEFAULT.withSegmentBytes(1 << 20)),
            NettyTransport.create(
                NettyOptions.builder().maxReconnect(Duration.ofMillis(50)).build().withTls(tls)),
            ClientOptions.at("127.0.0.1", 0).with(security));
  }

  @AfterEach
  void stop() {
    server.close();
  }

  private Jedis connect(boolean isTls, String password) throws Exception {
    DefaultJedisClientConfig.Builder client =
        DefaultJedisClientConfig.builder()
            .protocol(RedisProtocol.RESP3)
            .timeoutMillis(TIMEOUT_MILLIS)
            .password(password);
    if (isTls) {
      client.sslOptions(
          SslOptions.builder()
              .trustStoreType("PKCS12")
              .truststore(trustStore().toFile(), STORE_PASSWORD)
              .build());
    }
    return new Jedis("127.0.0.1", server.port(), client.build());
  }

  private Path trustStore() throws Exception {
    KeyStore store = KeyStore.getInstance("PKCS12");
    store.load(null, null);
    store.setCertificateEntry("authority", authority.getCertificate());
    Path file = directory.resolve("trusted.p12");
    try (OutputStream out = Files.newOutputStream(file)) {
      store.store(out, STORE_PASSWORD);
    }
    return file;
  }

  @Test
  void servesAClientWithTheRightPassword() throws Exception {
    String large = "x".repeat(900_000);
    try (Jedis jedis = connect(true, "secret")) {
      jedis.set("k", large);

      assertThat(jedis.get("k")).isEqualTo(large);
      assertThat(jedis.info("replication")).containsPattern("certificate_days_left:\\d+");
    }
  }

  @Test
  void refusesAWrongPassword() {
    assertThatThrownBy(() -> connect(true, "wrong").ping())
        .isInstanceOf(JedisDataException.class)
        .hasMessageContaining("WRONGPASS");
  }

  @Test
  void refusesAClientWithoutTls() {
    assertThatThrownBy(() -> connect(false, "secret").ping())
        .isInstanceOf(JedisConnectionException.class);
  }
}
