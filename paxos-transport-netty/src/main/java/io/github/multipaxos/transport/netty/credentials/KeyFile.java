package io.github.multipaxos.transport.netty.credentials;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import io.github.multipaxos.text.Secret;
import io.github.multipaxos.transport.netty.tls.InvalidCredentialsException;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.PrivateKey;
import java.security.UnrecoverableKeyException;
import java.security.cert.Certificate;
import java.security.cert.CertificateException;
import java.security.cert.CertificateFactory;
import java.security.cert.X509Certificate;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The contents of a file with keys or certificates. This is the only reader of such files. Text is
 * read as PEM, and anything else as a key store.
 *
 * @param path where the contents were read
 * @param bytes the contents, one character for each byte
 */
record KeyFile(Path path, String bytes) {

  private static final int MAX_BYTES = 4 << 20;

  static KeyFile read(Path path) throws IOException {
    if (path.toString().contains("-----BEGIN")) {
      throw new IOException(
          "the contents of a TLS file were given in place of its path; write them to a file");
    }
    byte[] bytes;
    try (InputStream in = Files.newInputStream(path)) {
      bytes = in.readNBytes(MAX_BYTES + 1);
    } catch (IOException e) {
      throw new IOException(
          "cannot read the TLS file " + path + ": " + e + "; check its path and permissions", e);
    }
    if (bytes.length > MAX_BYTES) {
      throw new IOException("the TLS file " + path + " is larger than 4 MiB; check its path");
    }
    return new KeyFile(path, new String(bytes, ISO_8859_1));
  }

  /** Returns all certificates in the file, at least one. */
  List<X509Certificate> certificates(Secret password) throws InvalidCredentialsException {
    return certificates(password, true);
  }

  /** Returns the certificates to trust: of a key store its trusted entries, if it has any. */
  List<X509Certificate> authorities(Secret password) throws InvalidCredentialsException {
    return certificates(password, false);
  }

  private List<X509Certificate> certificates(Secret password, boolean isChain)
      throws InvalidCredentialsException {
    Optional<String> text = text();
    List<Certificate> found = new ArrayList<>();
    try {
      if (text.isEmpty()) {
        found.addAll(storedCertificates(store(password), isChain));
      } else {
        for (PemSection section : PemSection.all(this, text.get(), "(X509 )?CERTIFICATE|PKCS7")) {
          found.addAll(decode(section.der()));
        }
      }
    } catch (GeneralSecurityException e) {
      throw invalid("has a damaged certificate: " + e.getMessage() + "; copy it again", e);
    }
    if (found.isEmpty()) {
      throw invalid(whyNoCertificate(isChain), null);
    }
    return found.stream().map(X509Certificate.class::cast).distinct().toList();
  }

  private String whyNoCertificate(boolean isChain) {
    if (text().isEmpty() && !isChain) {
      return "is a key store in which Java finds no trusted certificate, as after 'openssl pkcs12 -export -nokeys'; give the PEM file of the CA instead, or make the store with: keytool -importcert -file CA_FILE -keystore NEW_FILE";
    }
    if (text().isEmpty()) {
      return "is a key store in which Java finds no certificate; export it again with a password, or give the certificates as a PEM file";
    }
    // Its trust settings may reject the certificate, so they must not be ignored.
    return bytes.contains("BEGIN TRUSTED CERTIFICATE")
        ? "has the trust settings of OpenSSL, which are not supported; remove them with: openssl x509 -in "
            + path
            + " -out NEW_FILE"
        : "contains no certificate; give a file with 'BEGIN CERTIFICATE'";
  }

  private static List<Certificate> decode(byte[] der) throws CertificateException {
    return List.copyOf(
        CertificateFactory.getInstance("X.509")
            .generateCertificates(new ByteArrayInputStream(der)));
  }

  private static List<Certificate> storedCertificates(KeyStore store, boolean isChain)
      throws GeneralSecurityException {
    List<Certificate> chains = new ArrayList<>();
    List<Certificate> trusted = new ArrayList<>();
    for (String alias : Collections.list(store.aliases())) {
      Certificate[] chain = store.getCertificateChain(alias);
      if (chain != null) {
        Collections.addAll(chains, chain);
      } else if (store.isCertificateEntry(alias)) {
        trusted.add(store.getCertificate(alias));
      }
    }
    if (isChain || trusted.isEmpty()) {
      trusted.addAll(chains);
    }
    return trusted;
  }

  /** Returns the private key in the file; of several in PEM format, the first. */
  PrivateKey privateKey(Secret password) throws InvalidCredentialsException {
    Optional<String> text = text();
    if (text.isEmpty()) {
      return storedKey(password);
    }
    List<PemSection> keys = PemSection.all(this, text.get(), "([A-Z]+ )?PRIVATE KEY");
    if (keys.isEmpty()) {
      throw invalid(
          "contains no private key; give a PKCS #12 store, or a file with 'BEGIN PRIVATE KEY'",
          null);
    }
    if (keys.get(0).isEncrypted()) {
      throw invalid(
          "has a key that is encrypted with a password; use a PKCS #12 key store, or decrypt it"
              + " with: "
              + conversion(),
          null);
    }
    return PrivateKeys.decode(this, keys.get(0).der());
  }

  /** Returns the command that writes the key in the plainest format. */
  String conversion() {
    return "openssl pkcs8 -topk8 -nocrypt -in " + path + " -out NEW_FILE";
  }

  private PrivateKey storedKey(Secret password) throws InvalidCredentialsException {
    KeyStore store = store(password);
    try {
      List<String> aliases = new ArrayList<>();
      for (String alias : Collections.list(store.aliases())) {
        if (store.entryInstanceOf(alias, KeyStore.PrivateKeyEntry.class)) {
          aliases.add(alias);
        }
      }
      if (aliases.size() != 1) {
        throw invalid(
            "has " + aliases.size() + " private keys; give a key store with exactly one", null);
      }
      return (PrivateKey) store.getKey(aliases.get(0), password.reveal().toCharArray());
    } catch (GeneralSecurityException e) {
      throw invalid("has a key that the password of the store does not open; make both equal", e);
    }
  }

  private KeyStore store(Secret password) throws InvalidCredentialsException {
    try {
      KeyStore store = KeyStore.getInstance("PKCS12");
      store.load(new ByteArrayInputStream(binary()), password.reveal().toCharArray());
      return store;
    } catch (IOException | GeneralSecurityException e) {
      if (!password.reveal().matches("[ -~]*")) {
        throw invalid("does not open: the password is wrong, or this JDK needs one in ASCII", e);
      }
      if (e.getCause() instanceof UnrecoverableKeyException) {
        throw invalid(
            "does not open: the password is "
                + (password.isEmpty() ? "missing" : "wrong")
                + "; give the password of this key store",
            e);
      }
      throw invalid(
          "is not text in UTF-8, and no intact key store; save PEM in UTF-8, and convert DER to PEM."
              + " If it is a key store, copy it again",
          e);
    }
  }

  /**
   * Returns the contents if they can be PEM. OpenSSL writes names between the sections in ISO
   * 8859-1, so only a zero byte rules that out, as key stores, DER and UTF-16 have it.
   */
  private Optional<String> text() {
    return Optional.of(bytes).filter(it -> it.indexOf(0) < 0);
  }

  private byte[] binary() {
    return bytes.getBytes(ISO_8859_1);
  }

  InvalidCredentialsException invalid(String problem, @Nullable Throwable cause) {
    return new InvalidCredentialsException(path + " " + problem, cause);
  }

  /** Returns only the path, so that a private key never appears in log output. */
  @Override
  public String toString() {
    return path.toString();
  }
}
