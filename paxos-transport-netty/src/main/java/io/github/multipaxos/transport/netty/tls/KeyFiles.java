package io.github.multipaxos.transport.netty.tls;

import io.github.multipaxos.text.Secret;
import java.nio.file.Path;

/**
 * The files that hold TLS credentials. Each may be in PEM or DER format or a PKCS #12 key store,
 * whatever its name, and one file may serve several purposes.
 */
public interface KeyFiles {

  /** Returns the file with the certificate and its intermediate certificates, in any order. */
  Path certificateChain();

  /** Returns the file with the private key: PKCS #8, PKCS #1 or SEC 1, or a key store. */
  Path privateKey();

  /** Returns the file with the certificates of all trusted CAs. */
  Path authorities();

  /** Returns the password of those files that are key stores. */
  default Secret password() {
    return Secret.EMPTY;
  }

  /** Returns files of which some may be key stores with a password. */
  static KeyFiles of(Path certificateChain, Path privateKey, Path authorities, Secret password) {
    return new ProtectedFiles(certificateChain, privateKey, authorities, password);
  }
}
