package io.github.multipaxos.transport.netty.tls;

import io.netty.handler.ssl.SslContextBuilder;
import io.netty.handler.ssl.SslProvider;
import java.io.IOException;
import java.security.GeneralSecurityException;
import java.security.InvalidKeyException;
import java.security.KeyStore;
import java.security.PrivateKey;
import java.security.Signature;
import java.security.cert.CertificateExpiredException;
import java.security.cert.CertificateNotYetValidException;
import java.security.cert.X509Certificate;
import java.time.Instant;
import java.util.Date;
import java.util.List;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManager;
import javax.net.ssl.TrustManagerFactory;
import javax.net.ssl.X509TrustManager;

/**
 * A private key, its certificate, and the trusted certificate authorities (CAs). {@link #parse}
 * checks that the key matches the certificate and that a trusted CA issued the certificate.
 * Immutable.
 */
public final class Credentials {

  private final PrivateKey key;
  private final List<X509Certificate> chain;
  private final TrustManagerFactory trust;

  private Credentials(PrivateKey key, List<X509Certificate> chain, TrustManagerFactory trust) {
    this.key = key;
    this.chain = chain;
    this.trust = trust;
  }

  /**
   * Parses the contents of the PEM files.
   *
   * @throws InvalidCredentialsException if a file is damaged, if the key does not match the
   *     certificate, if no trusted CA has issued the certificate, or if it is not valid at {@code
   *     now}
   */
  static Credentials parse(PemFiles files, PemFiles.Contents contents, Instant now)
      throws InvalidCredentialsException {
    List<X509Certificate> chain =
        PemParser.certificates(files.certificateChain(), contents.certificateChain());
    PrivateKey key = PemParser.privateKey(files.privateKey(), contents.privateKey());
    List<X509Certificate> authorities =
        PemParser.certificates(files.authorities(), contents.authorities());
    try {
      if (!isPair(key, chain.get(0))) {
        throw new InvalidCredentialsException(
            "the key in "
                + files.privateKey()
                + " is not the key of the first certificate in "
                + files.certificateChain()
                + "; use the key with which the certificate was requested",
            null);
      }
      TrustManagerFactory trust = trust(authorities);
      checkChain(chain, trust, now);
      return new Credentials(key, chain, trust);
    } catch (GeneralSecurityException | IOException e) {
      if (e instanceof InvalidCredentialsException known) {
        throw known;
      }
      throw new InvalidCredentialsException(
          "peers will refuse the certificate in "
              + files.certificateChain()
              + " with the authorities in "
              + files.authorities()
              + ": "
              + e.getMessage()
              + nextStep(e),
          e);
    }
  }

  private static String nextStep(Exception failure) {
    return failure instanceof CertificateExpiredException
            || failure instanceof CertificateNotYetValidException
        ? "; replace the certificate, or correct the clock of this machine"
        : "; check that the authority that issued it is in the second file, and intermediate"
            + " certificates are in the first";
  }

  /** Returns whether the private key matches the certificate, by signing and verifying a sample. */
  private static boolean isPair(PrivateKey key, X509Certificate certificate)
      throws GeneralSecurityException {
    String algorithm =
        switch (key.getAlgorithm()) {
          case "RSA" -> "SHA256withRSA";
          case "EC" -> "SHA256withECDSA";
          default -> "EdDSA";
        };
    byte[] sample = certificate.getSerialNumber().toByteArray();
    Signature signature = Signature.getInstance(algorithm);
    signature.initSign(key);
    signature.update(sample);
    byte[] signed = signature.sign();
    try {
      signature.initVerify(certificate.getPublicKey());
    } catch (InvalidKeyException e) {
      return false; // the key uses a different algorithm
    }
    signature.update(sample);
    return signature.verify(signed);
  }

  private static TrustManagerFactory trust(List<X509Certificate> authorities)
      throws GeneralSecurityException, IOException {
    KeyStore store = KeyStore.getInstance("PKCS12");
    store.load(null, null);
    for (int i = 0; i < authorities.size(); i++) {
      store.setCertificateEntry("authority-" + i, authorities.get(i));
    }
    TrustManagerFactory trust = TrustManagerFactory.getInstance("PKIX");
    trust.init(store);
    return trust;
  }

  /**
   * Checks that this node's certificate chain is valid for both server and client authentication,
   * because peers check it in both roles.
   */
  private static void checkChain(
      List<X509Certificate> chain, TrustManagerFactory trust, Instant now)
      throws GeneralSecurityException {
    X509Certificate[] own = chain.toArray(X509Certificate[]::new);
    own[0].checkValidity(Date.from(now));
    for (TrustManager manager : trust.getTrustManagers()) {
      if (manager instanceof X509TrustManager certificates) {
        certificates.checkServerTrusted(own, "UNKNOWN");
        certificates.checkClientTrusted(own, "UNKNOWN");
      }
    }
  }

  /** Returns the certificate of this node. */
  public X509Certificate certificate() {
    return chain.get(0);
  }

  /**
   * Returns a JDK context for mutual TLS that trusts the configured CAs. Host name verification is
   * disabled, because certificates may name nodes instead of hosts.
   */
  SSLContext context() {
    char[] none = {};
    try {
      KeyStore store = KeyStore.getInstance("PKCS12");
      store.load(null, null);
      store.setKeyEntry("node", key, none, chain.toArray(X509Certificate[]::new));
      KeyManagerFactory keys =
          KeyManagerFactory.getInstance(KeyManagerFactory.getDefaultAlgorithm());
      keys.init(store, none);
      SSLContext context = SSLContext.getInstance("TLSv1.3");
      context.init(keys.getKeyManagers(), new TrustManager[] {new ChainTrustManager(trust)}, null);
      return context;
    } catch (GeneralSecurityException | IOException e) {
      throw new IllegalStateException("the JDK refuses a key that was checked", e);
    }
  }

  /**
   * Returns a builder for a server context that presents this certificate. To require client
   * certificates, set {@link SslContextBuilder#clientAuth}.
   */
  public SslContextBuilder server() {
    return SslContextBuilder.forServer(key, chain).sslProvider(SslProvider.JDK).trustManager(trust);
  }

  /**
   * Returns a builder for a client context that presents this certificate. Host name verification
   * is disabled, because members check the certificate against the peer's node id instead.
   */
  public SslContextBuilder client() {
    return SslContextBuilder.forClient()
        .keyManager(key, chain)
        .sslProvider(SslProvider.JDK)
        .trustManager(trust)
        .endpointIdentificationAlgorithm(null);
  }
}
