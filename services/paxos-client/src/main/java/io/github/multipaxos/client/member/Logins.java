package io.github.multipaxos.client.member;

import com.google.protobuf.ByteString;
import io.github.multipaxos.RejectedException;
import io.github.multipaxos.client.RefusedException;
import io.github.multipaxos.client.proto.Wire;
import io.github.multipaxos.client.wire.Protocol;
import io.github.multipaxos.text.Secret;
import io.github.multipaxos.transport.netty.credentials.CertificateNames;
import java.net.InetAddress;
import java.security.cert.X509Certificate;
import java.util.Collection;
import java.util.HashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Finds out who a client is, and slows down those who guess passwords. Thread-safe. */
final class Logins {

  static final int GUESSES_PER_SECOND = 5;
  private static final int MAX_SOURCES = 4096;
  private static final int NETWORK_BYTES = 8;
  private static final Secret NO_USER = Secret.of("compared only to take the same time");

  private final Map<String, Secret> passwords;
  private final boolean acceptsCertificates;
  private final Map<ByteString, Rate> failures = new HashMap<>();

  Logins(Map<String, Secret> passwords, boolean acceptsCertificates) {
    this.passwords = Map.copyOf(passwords);
    this.acceptsCertificates = acceptsCertificates;
  }

  Collection<Secret> passwords() {
    return passwords.values();
  }

  boolean acceptsCertificates() {
    return acceptsCertificates;
  }

  /**
   * Returns the principal.
   *
   * @param certificate what TLS has verified, if anything
   * @throws RefusedException if the client is unknown
   * @throws RejectedException if its address has guessed too often
   */
  String principal(
      Wire.Hello hello, @Nullable X509Certificate certificate, InetAddress from, long nowNanos) {
    return passwords.isEmpty() || hello.getPassword().isEmpty()
        ? withoutPassword(certificate)
        : user(hello, from, nowNanos);
  }

  /** Returns the principal of a call over HTTP, where tools send any name beside a password. */
  String principalOfCall(String user, byte[] password, @Nullable X509Certificate certificate) {
    if (passwords.isEmpty() || password.length == 0) {
      return withoutPassword(certificate);
    }
    String known = passwords.containsKey(user) ? user : Protocol.DEFAULT_USER;
    if (matches(known, password)) {
      return known;
    }
    throw wrongPassword();
  }

  private boolean matches(String user, byte[] password) {
    return passwords.getOrDefault(user, NO_USER).matches(password) && passwords.containsKey(user);
  }

  private static RefusedException wrongPassword() {
    return RefusedException.denied(
        "wrong user or password; give the client those that the server has");
  }

  private String withoutPassword(@Nullable X509Certificate certificate) {
    if (acceptsCertificates && certificate != null) {
      return subject(certificate);
    } else if (!acceptsCertificates && passwords.isEmpty()) {
      return "anonymous";
    }
    String wanted =
        !acceptsCertificates
            ? "a password"
            : "a certificate of the clients' authority"
                + (passwords.isEmpty() ? "" : ", or a password");
    throw RefusedException.denied("the server asks for " + wanted + "; give the client one");
  }

  private static String subject(X509Certificate certificate) {
    String subject = certificate.getSubjectX500Principal().getName();
    if (!subject.isEmpty()) {
      return subject;
    }
    String names = CertificateNames.describe(certificate);
    if (names.isEmpty() || names.endsWith("…")) { // two clients would be one principal
      throw RefusedException.denied(
          "the certificate does not identify the client; issue one with a subject");
    }
    return "SAN=" + names;
  }

  /**
   * Compares nothing for an address that has failed too often. To delay only the refusal would not
   * help, because the lack of a quick answer would tell as much.
   */
  private synchronized String user(Wire.Hello hello, InetAddress from, long nowNanos) {
    ByteString source = source(from, nowNanos);
    Rate failed = failures.get(source);
    if (failed != null && !failed.hasToken(nowNanos)) {
      throw Load.overload(
          "too many wrong passwords have come from "
              + from.getHostAddress()
              + "; correct the clients there");
    }
    String user = hello.getUser().isEmpty() ? Protocol.DEFAULT_USER : hello.getUser();
    if (matches(user, hello.getPassword().toByteArray())) {
      return user;
    }
    failures.computeIfAbsent(source, it -> new Rate(GUESSES_PER_SECOND, nowNanos)).take(nowNanos);
    throw wrongPassword();
  }

  /** One machine can use a whole IPv6 network. Sources beyond the limit count as one. */
  private ByteString source(InetAddress from, long nowNanos) {
    byte[] bytes = from.getAddress();
    ByteString source = ByteString.copyFrom(bytes, 0, Math.min(bytes.length, NETWORK_BYTES));
    if (failures.size() >= MAX_SOURCES) {
      failures.values().removeIf(it -> it.isFull(nowNanos));
    }
    return failures.size() < MAX_SOURCES || failures.containsKey(source)
        ? source
        : ByteString.EMPTY;
  }
}
