package io.github.multipaxos.transport.netty.credentials;

import io.github.multipaxos.transport.netty.loop.AllocatorEvents;
import io.github.multipaxos.transport.netty.tls.InvalidCredentialsException;
import io.github.multipaxos.transport.netty.tls.KeyFiles;
import io.netty.handler.ssl.SslContextBuilder;
import io.netty.handler.ssl.SslProvider;
import java.io.IOException;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.PrivateKey;
import java.security.cert.CertificateException;
import java.security.cert.CertificateExpiredException;
import java.security.cert.CertificateNotYetValidException;
import java.security.cert.CertificateParsingException;
import java.security.cert.X509Certificate;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManager;

/**
 * A private key, its certificate, and the trusted certificate authorities (CAs). {@link #parse}
 * checks that the key matches the certificate and that a trusted CA issued the certificate.
 * Immutable.
 */
public final class Credentials {

  private static final String ANY_USAGE = "2.5.29.37.0";
  private static final String SERVER_AUTH = "1.3.6.1.5.5.7.3.1";
  private static final String CLIENT_AUTH = "1.3.6.1.5.5.7.3.2";

  static {
    AllocatorEvents.disableInDeployments();
  }

  private final PrivateKey key;
  private final List<X509Certificate> chain;
  private final X509Certificate firstToExpire;
  private final ChainTrustManager trust;

  /** The ends of a connection at which a certificate must be valid. */
  enum Use {
    BOTH,
    CLIENT,
    EITHER
  }

  /** The contents of the files. */
  record Contents(KeyFile certificateChain, KeyFile privateKey, KeyFile authorities) {

    static Contents read(KeyFiles files) throws IOException {
      return new Contents(
          KeyFile.read(files.certificateChain()),
          KeyFile.read(files.privateKey()),
          KeyFile.read(files.authorities()));
    }
  }

  private Credentials(
      PrivateKey key,
      List<X509Certificate> chain,
      X509Certificate firstToExpire,
      ChainTrustManager trust) {
    this.key = key;
    this.chain = chain;
    this.firstToExpire = firstToExpire;
    this.trust = trust;
  }

  /**
   * Parses the contents of the files.
   *
   * @throws InvalidCredentialsException if a file is damaged, if the key does not match the
   *     certificate, if no trusted CA has issued the certificate, or if it is not valid at {@code
   *     now}
   */
  static Credentials parse(KeyFiles files, Contents contents, Use use, Instant now)
      throws InvalidCredentialsException {
    List<X509Certificate> all = contents.certificateChain().certificates(files.password());
    PrivateKey key = contents.privateKey().privateKey(files.password());
    List<X509Certificate> authorities = contents.authorities().authorities(files.password());
    X509Certificate own = certificateOf(key, all, files, now);
    try {
      List<X509Certificate> chain = Chains.order(own, all, now);
      ChainTrustManager trust = new ChainTrustManager(authorities);
      Chains.checkDates(List.of(own), now);
      checkChain(chain.toArray(X509Certificate[]::new), trust, use);
      X509Certificate first = Chains.firstToExpire(Chains.path(own, all, authorities, now));
      return new Credentials(key, chain, first, trust);
    } catch (GeneralSecurityException | IOException e) {
      throw new InvalidCredentialsException(
          "peers will refuse the certificate in "
              + files.certificateChain()
              + " with the authorities in "
              + files.authorities()
              + ": "
              + e.getMessage()
              + nextStep(e, own, use),
          e);
    }
  }

  private static X509Certificate certificateOf(
      PrivateKey key, List<X509Certificate> all, KeyFiles files, Instant now)
      throws InvalidCredentialsException {
    List<X509Certificate> matching = new ArrayList<>();
    try {
      for (X509Certificate certificate : all) {
        if (PrivateKeys.isPair(key, certificate)) {
          matching.add(certificate);
        }
      }
    } catch (GeneralSecurityException e) {
      throw new InvalidCredentialsException(
          "the JDK cannot sign with the key in "
              + files.privateKey()
              + ": "
              + e.getMessage()
              + "; use a key of RSA, P-256, P-384 or Ed25519",
          e);
    }
    if (matching.isEmpty()) {
      throw new InvalidCredentialsException(
          "the key in "
              + files.privateKey()
              + " is not the key of the first certificate in "
              + files.certificateChain()
              + ", nor of another one there; use the key with which the certificate was requested",
          null);
    }
    return Collections.max(matching, Chains.preference(now));
  }

  private static String nextStep(Exception failure, X509Certificate own, Use use) {
    if (failure instanceof CertificateExpiredException
        || failure instanceof CertificateNotYetValidException) {
      return "; replace the certificate, or correct the clock of this machine";
    }
    if (lacksUsage(own, use)) {
      return "; issue one with the usage clientAuth" + (use == Use.BOTH ? " and serverAuth" : "");
    }
    return "; check that the authority that issued it is in the second file, and intermediate"
        + " certificates are in the first";
  }

  private static boolean lacksUsage(X509Certificate own, Use use) {
    List<String> usages;
    try {
      usages = own.getExtendedKeyUsage();
    } catch (CertificateParsingException e) {
      return true;
    }
    if (usages == null || usages.contains(ANY_USAGE)) {
      return false;
    }
    return usages.contains(CLIENT_AUTH)
        ? use == Use.BOTH && !usages.contains(SERVER_AUTH)
        : use != Use.EITHER || !usages.contains(SERVER_AUTH);
  }

  /** Checks a chain as the other end of a connection will. */
  private static void checkChain(X509Certificate[] own, ChainTrustManager trust, Use use)
      throws CertificateException {
    try {
      trust.checkClientTrusted(own, "UNKNOWN");
    } catch (CertificateException e) {
      if (use != Use.EITHER) {
        throw e;
      }
      trust.checkServerTrusted(own, "UNKNOWN");
    }
    if (use == Use.BOTH) {
      trust.checkServerTrusted(own, "UNKNOWN");
    }
  }

  /** Returns what expires first: the certificate, an intermediate one, or that of its authority. */
  public X509Certificate firstToExpire() {
    return firstToExpire;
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
    return context(/* checksHost= */ false);
  }

  SSLContext context(boolean checksHost) {
    char[] none = {};
    try {
      KeyStore store = KeyStore.getInstance("PKCS12");
      store.load(null, null);
      store.setKeyEntry("node", key, none, chain.toArray(X509Certificate[]::new));
      KeyManagerFactory keys =
          KeyManagerFactory.getInstance(KeyManagerFactory.getDefaultAlgorithm());
      keys.init(store, none);
      SSLContext context = SSLContext.getInstance("TLSv1.3");
      context.init(
          keys.getKeyManagers(), new TrustManager[] {trust.checkingHost(checksHost)}, null);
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
