package io.github.multipaxos.transport.netty.credentials;

import java.security.GeneralSecurityException;
import java.security.cert.CertificateException;
import java.security.cert.CertificateExpiredException;
import java.security.cert.CertificateNotYetValidException;
import java.security.cert.X509Certificate;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/** Puts certificates into the order in which they issued each other, and checks their dates. */
final class Chains {

  private Chains() {}

  /** Returns a certificate followed by its issuers among {@code others}. */
  static List<X509Certificate> order(
      X509Certificate first, List<X509Certificate> others, Instant now) {
    return path(first, others, List.of(), now);
  }

  /**
   * Returns the certificates on which trust in {@code first} depends. The path ends with the first
   * authority that it meets, because peers ignore what follows.
   */
  static List<X509Certificate> path(
      X509Certificate first,
      List<X509Certificate> others,
      List<X509Certificate> authorities,
      Instant now) {
    List<X509Certificate> path = new ArrayList<>(List.of(first));
    while (!authorities.contains(path.get(path.size() - 1))) {
      Optional<X509Certificate> next =
          issuer(path, authorities, now).or(() -> issuer(path, others, now));
      if (next.isEmpty()) {
        break;
      }
      path.add(next.get());
    }
    return List.copyOf(path);
  }

  private static Optional<X509Certificate> issuer(
      List<X509Certificate> path, List<X509Certificate> candidates, Instant now) {
    X509Certificate last = path.get(path.size() - 1);
    return candidates.stream()
        .filter(it -> path.stream().noneMatch(known -> isSameSubject(known, it)))
        .filter(it -> hasIssued(it, last))
        .max(preference(now));
  }

  private static boolean isSameSubject(X509Certificate one, X509Certificate other) {
    return one.getSubjectX500Principal().equals(other.getSubjectX500Principal())
        && one.getPublicKey().equals(other.getPublicKey());
  }

  /** Orders the certificates of one key: the greatest is valid already, and lasts longest. */
  static Comparator<X509Certificate> preference(Instant now) {
    return Comparator.comparing((X509Certificate it) -> !it.getNotBefore().toInstant().isAfter(now))
        .thenComparing(Chains::expiry);
  }

  private static boolean hasIssued(X509Certificate issuer, X509Certificate certificate) {
    if (!issuer.getSubjectX500Principal().equals(certificate.getIssuerX500Principal())) {
      return false;
    }
    try {
      certificate.verify(issuer.getPublicKey());
      return true;
    } catch (GeneralSecurityException e) {
      return false; // another authority of the same name
    }
  }

  static X509Certificate firstToExpire(List<X509Certificate> path) {
    return Collections.min(path, Comparator.comparing(Chains::expiry));
  }

  static Instant expiry(X509Certificate certificate) {
    return certificate.getNotAfter().toInstant();
  }

  /** Throws an exception that names the first certificate that is not valid at {@code now}. */
  static void checkDates(List<X509Certificate> path, Instant now) throws CertificateException {
    for (X509Certificate certificate : path) {
      Instant from = certificate.getNotBefore().toInstant();
      if (expiry(certificate).isBefore(now)) {
        throw new CertificateExpiredException(
            name(certificate) + " expired at " + expiry(certificate));
      }
      if (from.isAfter(now)) {
        throw new CertificateNotYetValidException(name(certificate) + " is valid from " + from);
      }
    }
  }

  /**
   * Returns a name for messages. A stranger may have chosen the subject, so it is made harmless.
   */
  static String name(X509Certificate certificate) {
    String subject = certificate.getSubjectX500Principal().getName();
    String name = subject.isEmpty() ? CertificateNames.describe(certificate) : subject;
    return "the certificate '"
        + name.substring(0, Math.min(name.length(), 200)).replaceAll("\\p{Cc}", "?")
        + "'";
  }
}
