package io.github.multipaxos.transport.netty.mesh;

import io.netty.pkitesting.X509Bundle;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.security.GeneralSecurityException;
import java.security.Principal;
import java.security.PrivateKey;
import java.security.SecureRandom;
import java.security.cert.X509Certificate;
import javax.net.ssl.KeyManager;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLServerSocket;
import javax.net.ssl.SSLSocket;
import javax.net.ssl.TrustManager;
import javax.net.ssl.X509ExtendedKeyManager;
import javax.net.ssl.X509TrustManager;

/** TLS sockets of the JDK that present any certificate, and accept every one. */
final class TlsPeers {

  private TlsPeers() {}

  /** Presents its only certificate also to a peer that asks for those of other authorities. */
  private static final class OneKey extends X509ExtendedKeyManager {
    private static final String ALIAS = "node";
    private final X509Bundle certificate;

    OneKey(X509Bundle certificate) {
      this.certificate = certificate;
    }

    @Override
    public String[] getClientAliases(String keyType, Principal[] issuers) {
      return new String[] {ALIAS};
    }

    @Override
    public String chooseClientAlias(String[] keyTypes, Principal[] issuers, Socket socket) {
      return ALIAS;
    }

    @Override
    public String[] getServerAliases(String keyType, Principal[] issuers) {
      return new String[] {ALIAS};
    }

    @Override
    public String chooseServerAlias(String keyType, Principal[] issuers, Socket socket) {
      return ALIAS;
    }

    @Override
    public String chooseEngineClientAlias(
        String[] keyTypes, Principal[] issuers, SSLEngine engine) {
      return ALIAS;
    }

    @Override
    public String chooseEngineServerAlias(String keyType, Principal[] issuers, SSLEngine engine) {
      return ALIAS;
    }

    @Override
    public X509Certificate[] getCertificateChain(String alias) {
      return new X509Certificate[] {certificate.getCertificate()};
    }

    @Override
    public PrivateKey getPrivateKey(String alias) {
      return certificate.getKeyPair().getPrivate();
    }
  }

  private static final class TrustAll implements X509TrustManager {
    @Override
    public void checkClientTrusted(X509Certificate[] chain, String authType) {}

    @Override
    public void checkServerTrusted(X509Certificate[] chain, String authType) {}

    @Override
    public X509Certificate[] getAcceptedIssuers() {
      return new X509Certificate[0];
    }
  }

  /** Connects with a certificate, or without one if it is null. */
  static SSLSocket dial(int port, X509Bundle certificate) throws Exception {
    return dial(port, context(certificate));
  }

  /** Connects, and resumes the session of an earlier connection with the same context. */
  static SSLSocket dial(int port, SSLContext context) throws IOException {
    return (SSLSocket)
        context.getSocketFactory().createSocket(InetAddress.getLoopbackAddress(), port);
  }

  /** Listens with a certificate, and asks for that of the other side. */
  static ServerSocket listen(int port, X509Bundle certificate) throws Exception {
    SSLServerSocket server =
        (SSLServerSocket)
            context(certificate)
                .getServerSocketFactory()
                .createServerSocket(port, 10, InetAddress.getLoopbackAddress());
    server.setNeedClientAuth(true);
    return server;
  }

  static SSLContext context(X509Bundle certificate) throws GeneralSecurityException {
    SSLContext context = SSLContext.getInstance("TLSv1.3");
    context.init(
        certificate == null ? new KeyManager[0] : new KeyManager[] {new OneKey(certificate)},
        new TrustManager[] {new TrustAll()},
        new SecureRandom());
    return context;
  }
}
