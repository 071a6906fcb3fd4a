package io.github.multipaxos.transport.netty.credentials;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_16;
import static java.nio.charset.StandardCharsets.UTF_16LE;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.github.multipaxos.text.Secret;
import io.github.multipaxos.transport.netty.tls.KeyFiles;
import io.netty.pkitesting.CertificateBuilder;
import io.netty.pkitesting.X509Bundle;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.security.KeyStore;
import java.security.cert.X509Certificate;
import java.security.interfaces.ECPrivateKey;
import java.time.Duration;
import java.time.Instant;
import java.util.Arrays;
import java.util.Base64;
import java.util.HexFormat;
import java.util.List;
import java.util.function.UnaryOperator;
import javax.crypto.spec.SecretKeySpec;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Reads keys and certificates as issuers write them, and as people save them. */
class KeyFormsTest {

  private static final String MARK = Character.toString(0xFEFF);

  private static X509Bundle root;
  private static X509Bundle middle;
  private static X509Bundle node;

  @TempDir private Path directory;

  @BeforeAll
  static void issue() throws Exception {
    root = named("root", 300).setIsCertificateAuthority(true).buildSelfSigned();
    middle = named("middle", 2).setIsCertificateAuthority(true).buildIssuedBy(root);
    node = named("node", 90).buildIssuedBy(middle);
  }

  private static CertificateBuilder named(String name, int days) {
    return new CertificateBuilder()
        .subject("CN=" + name)
        .notBefore(Instant.now().minus(Duration.ofDays(10)))
        .notAfter(Instant.now().plus(Duration.ofDays(days)));
  }

  private static String pem(String label, byte[] der) {
    String body = Base64.getMimeEncoder(64, new byte[] {'\n'}).encodeToString(der);
    return "-----BEGIN " + label + "-----\n" + body + "\n-----END " + label + "-----\n";
  }

  private static String pem(X509Bundle... bundles) throws Exception {
    StringBuilder text = new StringBuilder();
    for (X509Bundle bundle : bundles) {
      text.append(pem("CERTIFICATE", bundle.getCertificate().getEncoded()));
    }
    return text.toString();
  }

  private static byte[] pkcs8(X509Bundle bundle) {
    return bundle.getKeyPair().getPrivate().getEncoded();
  }

  private PemFiles write(String chain, String key, String authorities) throws IOException {
    return new PemFiles(
        Files.writeString(directory.resolve("node.crt"), chain),
        Files.writeString(directory.resolve("node.key"), key),
        Files.writeString(directory.resolve("ca.crt"), authorities));
  }

  private PemFiles write(String chain, String key) throws Exception {
    return write(chain, key, pem(root));
  }

  private static RotatingCredentials read(KeyFiles files) throws IOException {
    return RotatingCredentials.ofMember(files, certificate -> true);
  }

  private static void holds(KeyFiles files, X509Bundle expected) throws IOException {
    Credentials credentials = read(files).current();
    assertThat(credentials.certificate()).isEqualTo(expected.getCertificate());
    assertThat(credentials.context().getProtocol()).isEqualTo("TLSv1.3");
  }

  @Test
  void readsPkcs1() throws Exception {
    X509Bundle rsa = named("node", 90).rsa2048().buildIssuedBy(root);
    byte[] wrapped = pkcs8(rsa);
    byte[] pkcs1 = Arrays.copyOfRange(wrapped, 26, wrapped.length);

    holds(write(pem(rsa), pem("RSA PRIVATE KEY", pkcs1)), rsa);
  }

  @Test
  void readsSec1WithAndWithoutParameters() throws Exception {
    HexFormat hex = HexFormat.of();
    String curve = "06082a8648ce3d030107";
    var key = (ECPrivateKey) node.getKeyPair().getPrivate();
    String secret = String.format("%064x", key.getS());
    String sec1 = pem("EC PRIVATE KEY", hex.parseHex("30310201010420" + secret + "a00a" + curve));

    holds(write(pem(node, middle), sec1), node);
    holds(write(pem(node, middle), pem("EC PARAMETERS", hex.parseHex(curve)) + sec1), node);
  }

  @Test
  void readsOneFileInAnyOrder() throws Exception {
    String key = node.getPrivateKeyPEM();
    for (String all :
        List.of(
            key + pem(node, middle),
            pem(root, middle, node) + key,
            pem(middle) + key + pem(root, node, middle),
            pem(
                    named("unrelated", -1).setIsCertificateAuthority(true).buildSelfSigned(),
                    node,
                    middle)
                + key)) {
      holds(write(all, all), node);
    }
  }

  @Test
  void readsTextAsPeopleSaveIt() throws Exception {
    String all = pem(node, middle) + pem("PRIVATE KEY", pkcs8(node));
    String authorities =
        pem(named("other", 9).setIsCertificateAuthority(true).buildSelfSigned(), root);
    for (UnaryOperator<String> form :
        List.<UnaryOperator<String>>of(
            text -> MARK + text,
            text -> "tls.crt: |\n" + text.indent(4),
            text -> text.replace("-\n-", "--").strip(),
            text -> text.replace("\n", "\r\n"),
            text -> text.replace("\n", " "),
            text -> text.replace("\n", "\\n"),
            text -> "0 s:CN = node\n" + text)) {
      holds(write(form.apply(all), form.apply(all), form.apply(authorities)), node);
    }
  }

  @Test
  void namesAFileThatIsNeitherUtf8NorAKeyStore() throws Exception {
    String all = pem(node, middle) + node.getPrivateKeyPEM();
    for (byte[] form :
        List.of(all.getBytes(UTF_16LE), all.getBytes(UTF_16), root.getCertificate().getEncoded())) {
      for (String name : List.of("node.crt", "node.key", "ca.crt")) {
        PemFiles files = write(all, all);
        Path file = Files.write(directory.resolve(name), form);

        assertThatThrownBy(() -> read(files))
            .hasMessageStartingWith(file + " is not text in UTF-8, and no intact key store");
      }
    }
  }

  @Test
  void readsTheAttributesThatOpenSslWritesBetweenTheSections() throws Exception {
    PemFiles files = write(pem(node) + pem(middle), node.getPrivateKeyPEM());
    String attributes = "Bag Attributes\n    friendlyName: Müller\n";
    Files.writeString(files.authorities(), attributes, ISO_8859_1, StandardOpenOption.APPEND);

    assertThat(read(files)).isNotNull();
  }

  @Test
  void dropsNoAuthorityThatWasAppendedInAnotherEncoding() throws Exception {
    PemFiles files = write(pem(node, middle), node.getPrivateKeyPEM());
    Files.writeString(files.authorities(), pem(middle), UTF_16LE, StandardOpenOption.APPEND);

    assertThatThrownBy(() -> read(files)).hasMessageContaining("is not text in UTF-8");
  }

  @Test
  void readsAKeyStore() throws Exception {
    Path file = directory.resolve("node.p12");
    KeyStore store = KeyStore.getInstance("PKCS12");
    store.load(null, null);
    char[] password = "hunter2".toCharArray();
    store.setKeyEntry("a", node.getKeyPair().getPrivate(), password, node.getCertificatePath());
    store.setCertificateEntry("b", root.getCertificate());
    try (OutputStream out = Files.newOutputStream(file)) {
      store.store(out, password);
    }

    KeyFiles files = KeyFiles.of(file, file, file, Secret.of("hunter2\n"));
    holds(files, node);
    Path saved = Files.writeString(directory.resolve("password"), MARK + "hunter2\r\n");
    holds(KeyFiles.of(file, file, file, Secret.fromFile(saved)), node);
    assertThat(files.toString()).doesNotContain("hunter2");
    assertThatThrownBy(() -> read(KeyFiles.of(file, file, file, Secret.of("hunter3"))))
        .hasMessage(
            file + " does not open: the password is wrong; give the password of this key store");
    assertThatThrownBy(() -> read(new PemFiles(file, file, file)))
        .hasMessageContaining("password is missing");
  }

  @Test
  void saysThatACertificateIsNoKeyStore() throws Exception {
    Path file = Files.writeString(directory.resolve("node.crt"), pem(node));

    assertThatThrownBy(() -> read(KeyFiles.of(file, file, file, Secret.of("hunter2"))))
        .hasMessageStartingWith(file + " contains no private key; give a PKCS #12 store");
  }

  /** Java sees no certificate in this store, as in one that OpenSSL has exported without keys. */
  @Test
  void saysHowToMakeATrustStore() throws Exception {
    PemFiles files = write(pem(node, middle), node.getPrivateKeyPEM());
    KeyStore store = KeyStore.getInstance("PKCS12");
    store.load(null, null);
    store.setKeyEntry("a", new SecretKeySpec(new byte[16], "AES"), new char[0], null);
    try (OutputStream out = Files.newOutputStream(files.authorities())) {
      store.store(out, new char[0]);
    }

    assertThatThrownBy(() -> read(files))
        .hasMessageContainingAll("-nokeys", "the PEM file", "keytool -importcert");
  }

  @Test
  void namesWhatIsWrongWithAKey() throws Exception {
    String chain = pem(node, middle);
    String locked =
        pem("EC PRIVATE KEY", new byte[9]).replaceFirst("\n", "\nProc-Type: 4,ENCRYPTED\n");
    for (String key : List.of(pem("ENCRYPTED PRIVATE KEY", new byte[9]), locked)) {
      assertThatThrownBy(() -> read(write(chain, key))).hasMessageContaining("is encrypted");
    }
    String another =
        named("node", 9)
            .algorithm(CertificateBuilder.Algorithm.ecp384)
            .buildIssuedBy(root)
            .getPrivateKeyPEM();
    assertThatThrownBy(() -> read(write(chain, another))).hasMessageContaining("is not the key");
    assertThatThrownBy(() -> read(write(chain, chain))).hasMessageContaining("no private key");
    assertThatThrownBy(() -> read(write(chain + "-----BEGIN CERTIFICATE-----\nMII", another)))
        .hasMessageContaining("is incomplete");
    for (int length = 0; length < pkcs8(node).length; length++) {
      KeyFile cut = new KeyFile(directory, pem("PRIVATE KEY", Arrays.copyOf(pkcs8(node), length)));
      assertThatThrownBy(() -> cut.privateKey(Secret.EMPTY)).hasMessageContaining("damaged");
    }
  }

  @Test
  void namesTheTrustSettingsOfOpenSsl() throws Exception {
    String trusted = pem("TRUSTED CERTIFICATE", root.getCertificate().getEncoded());

    assertThatThrownBy(() -> read(write(pem(node, middle), node.getPrivateKeyPEM(), trusted)))
        .hasMessageContaining("openssl x509 -in");
  }

  @Test
  void printsNoKeyThatIsGivenInPlaceOfItsPath() {
    String key = pem("PRIVATE KEY", "hunter2".getBytes(UTF_8)).replace('\n', ' ');

    assertThatThrownBy(() -> KeyFile.read(Path.of(key)))
        .hasMessageContaining("in place of its path")
        .hasMessageNotContaining("BEGIN")
        .hasNoCause();
  }

  @Test
  void countsTheWholeChainForItsValidity() throws Exception {
    String key = node.getPrivateKeyPEM();
    for (String authorities : List.of(pem(root), pem(root, middle))) {
      assertThat(read(write(pem(node, middle), key, authorities)).validity())
          .isBetween(Duration.ofDays(1), Duration.ofDays(2));
    }
    X509Bundle lasting = named("node", 900).buildIssuedBy(root);
    assertThat(read(write(pem(lasting), lasting.getPrivateKeyPEM())).current().firstToExpire())
        .isEqualTo(root.getCertificate());
  }

  @Test
  void namesTheCertificateThatHasExpired() throws Exception {
    X509Bundle old = named("old", -1).setIsCertificateAuthority(true).buildIssuedBy(root);
    X509Bundle leaf = named("node", 90).buildIssuedBy(old);
    X509Certificate[] chain = {leaf.getCertificate(), old.getCertificate()};
    ChainTrustManager peer = new ChainTrustManager(List.of(root.getCertificate()));

    assertThatThrownBy(() -> read(write(pem(leaf, old), leaf.getPrivateKeyPEM())))
        .hasMessageContaining("the certificate 'CN=old' expired at")
        .hasMessageContaining("replace the certificate");
    assertThatThrownBy(() -> peer.checkClientTrusted(chain, "UNKNOWN"))
        .hasMessageStartingWith("the certificate 'CN=old' expired at");
  }

  @Test
  void acceptsAClientCertificateForClientsOnly() throws Exception {
    X509Bundle client = named("operator", 9).addExtendedKeyUsageClientAuth().buildIssuedBy(root);
    PemFiles files = write(pem(client), client.getPrivateKeyPEM());

    assertThat(ClientContexts.presenting(files).getProtocol()).isEqualTo("TLSv1.3");
    assertThatThrownBy(() -> read(files)).hasMessageContaining("clientAuth and serverAuth");
  }
}
