package io.github.multipaxos.transport.netty.credentials;

import java.io.IOException;
import java.net.Socket;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import java.time.Instant;
import java.util.List;
import java.util.stream.Stream;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.TrustManagerFactory;
import javax.net.ssl.X509ExtendedTrustManager;

/**
 * Validates a certificate chain against the trusted CAs, but does not verify host names. The
 * default trust manager of the JDK would compare the names with the host of the connection, and
 * would not say which certificate of a chain has expired.
 */
final class ChainTrustManager extends X509ExtendedTrustManager {

  private final List<X509Certificate> trusted;
  private final X509ExtendedTrustManager authorities;

  ChainTrustManager(List<X509Certificate> trusted) throws GeneralSecurityException, IOException {
    KeyStore store = KeyStore.getInstance("PKCS12");
    store.load(null, null);
    for (int i = 0; i < trusted.size(); i++) {
      store.setCertificateEntry("authority-" + i, trusted.get(i));
    }
    TrustManagerFactory factory = TrustManagerFactory.getInstance("PKIX");
    factory.init(store);
    this.trusted = trusted;
    this.authorities =
        Stream.of(factory.getTrustManagers())
            .filter(X509ExtendedTrustManager.class::isInstance)
            .map(X509ExtendedTrustManager.class::cast)
            .findFirst()
            .orElseThrow();
  }

  /** Returns this manager, or that of the JDK, which compares hosts if a connection asks for it. */
  X509ExtendedTrustManager checkingHost(boolean checksHost) {
    return checksHost ? authorities : this;
  }

  private interface Check {
    void run() throws CertificateException;
  }

  private void explain(X509Certificate[] chain, Check check) throws CertificateException {
    try {
      check.run();
    } catch (CertificateException e) {
      Instant now = Instant.now();
      List<X509Certificate> path = Chains.path(chain[0], List.of(chain), trusted, now);
      Chains.checkDates(path.stream().filter(it -> !trusted.contains(it)).toList(), now);
      throw e;
    }
  }

  @Override
  public void checkClientTrusted(X509Certificate[] chain, String type) throws CertificateException {
    explain(chain, () -> authorities.checkClientTrusted(chain, type));
  }

  @Override
  public void checkServerTrusted(X509Certificate[] chain, String type) throws CertificateException {
    explain(chain, () -> authorities.checkServerTrusted(chain, type));
  }

  @Override
  public void checkClientTrusted(X509Certificate[] chain, String type, Socket socket)
      throws CertificateException {
    checkClientTrusted(chain, type);
  }

  @Override
  public void checkServerTrusted(X509Certificate[] chain, String type, Socket socket)
      throws CertificateException {
    checkServerTrusted(chain, type);
  }

  @Override
  public void checkClientTrusted(X509Certificate[] chain, String type, SSLEngine engine)
      throws CertificateException {
    if (comparesHosts(engine)) {
      checkClientTrusted(chain, type);
    } else {
      explain(chain, () -> authorities.checkClientTrusted(chain, type, engine));
    }
  }

  @Override
  public void checkServerTrusted(X509Certificate[] chain, String type, SSLEngine engine)
      throws CertificateException {
    if (comparesHosts(engine)) {
      checkServerTrusted(chain, type);
    } else {
      explain(chain, () -> authorities.checkServerTrusted(chain, type, engine));
    }
  }

  /** Given the engine, the JDK also checks the algorithms of the chain, but then perhaps hosts. */
  private static boolean comparesHosts(SSLEngine engine) {
    return engine.getSSLParameters().getEndpointIdentificationAlgorithm() != null;
  }

  @Override
  public X509Certificate[] getAcceptedIssuers() {
    return authorities.getAcceptedIssuers();
  }
}
