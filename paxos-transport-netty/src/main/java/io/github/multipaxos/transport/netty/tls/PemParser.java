package io.github.multipaxos.transport.netty.tls;

import java.io.ByteArrayInputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyFactory;
import java.security.NoSuchAlgorithmException;
import java.security.PrivateKey;
import java.security.cert.CertificateException;
import java.security.cert.CertificateFactory;
import java.security.cert.X509Certificate;
import java.security.spec.InvalidKeySpecException;
import java.security.spec.PKCS8EncodedKeySpec;
import java.util.Base64;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Reads certificates and private keys in PEM format, with the parsers of the JDK. */
final class PemParser {

  private static final Pattern KEY =
      Pattern.compile("-----BEGIN PRIVATE KEY-----([^-]*)-----END PRIVATE KEY-----");
  private static final List<String> ALGORITHMS = List.of("EC", "RSA", "EdDSA");

  private PemParser() {}

  /** Returns the certificates in a file, at least one. */
  static List<X509Certificate> certificates(Path file, String text)
      throws InvalidCredentialsException {
    List<X509Certificate> certificates;
    try {
      byte[] bytes = text.getBytes(StandardCharsets.ISO_8859_1);
      certificates =
          CertificateFactory.getInstance("X.509")
              .generateCertificates(new ByteArrayInputStream(bytes))
              .stream()
              .map(X509Certificate.class::cast)
              .toList();
    } catch (CertificateException e) {
      throw new InvalidCredentialsException(
          file + " is no complete list of certificates in PEM format: " + e.getMessage(), e);
    }
    if (certificates.isEmpty()) {
      throw new InvalidCredentialsException(file + " contains no certificate", null);
    }
    return certificates;
  }

  /** Returns the private key in a file. */
  static PrivateKey privateKey(Path file, String text) throws InvalidCredentialsException {
    Matcher key = KEY.matcher(text);
    if (!key.find()) {
      throw new InvalidCredentialsException(
          file
              + " contains no complete section 'BEGIN PRIVATE KEY'; convert a key of another"
              + " format with: openssl pkcs8 -topk8 -nocrypt -in "
              + file
              + " -out NEW_FILE",
          null);
    }
    try {
      return privateKey(file, Base64.getMimeDecoder().decode(key.group(1)));
    } catch (IllegalArgumentException e) {
      throw new InvalidCredentialsException(file + " is damaged: " + e.getMessage(), e);
    }
  }

  private static PrivateKey privateKey(Path file, byte[] encoded)
      throws InvalidCredentialsException {
    GeneralSecurityException last = null;
    for (String algorithm : ALGORITHMS) {
      try {
        return KeyFactory.getInstance(algorithm).generatePrivate(new PKCS8EncodedKeySpec(encoded));
      } catch (InvalidKeySpecException | NoSuchAlgorithmException e) {
        last = e; // the key uses a different algorithm
      }
    }
    throw new InvalidCredentialsException(
        file + " contains no private key of the kinds " + ALGORITHMS, last);
  }
}
