package io.github.multipaxos.operations;

import io.github.multipaxos.text.Secret;
import io.github.multipaxos.text.Settings;
import io.github.multipaxos.text.parse.Values;
import io.github.multipaxos.text.unused.UnusedSettings;
import io.github.multipaxos.transport.netty.credentials.RotatingContext;
import io.github.multipaxos.transport.netty.tls.KeyFiles;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.function.Supplier;
import javax.net.ssl.SSLContext;

/** Reads the options of an {@link OperationsServer} from {@link Settings}. */
final class OperationsSettings {

  private OperationsSettings() {}

  static Optional<OperationsOptions> from(Settings settings) throws IOException {
    boolean usesFiles = settings.has("status.listen") && settings.isOn("status.tls");
    return from(settings, usesFiles ? Optional.of(Certificates.of(settings)) : Optional.empty());
  }

  static Optional<OperationsOptions> from(
      Settings settings, Optional<Supplier<SSLContext>> ofMembers) {
    Optional<InetSocketAddress> listen = settings.get("status.listen", OperationsSettings::address);
    if (listen.isEmpty()) {
      UnusedSettings.ofStatusPort(settings);
      return Optional.empty();
    }
    Optional<Supplier<SSLContext>> tls =
        settings.isOn("status.tls")
            ? Optional.of(ofMembers.orElseThrow(() -> withoutCertificate(settings)))
            : Optional.empty();
    Optional<Secret> password = settings.secret("status.password");
    String name = settings.nameOf("status.password");
    InetAddress host = listen.get().getAddress();
    if (password.isEmpty() && tls.isEmpty() && host != null && !host.isLoopbackAddress()) {
      throw new IllegalArgumentException(
          "the status page needs a password to listen on %s, which other machines can reach; set %s, or listen on 127.0.0.1"
              .formatted(listen.get().getHostString(), name));
    }
    if (password
        .filter(it -> it.revealSource().length() < OperationsOptions.MIN_PASSWORD)
        .isPresent()) {
      settings.refuse(
          key -> key.startsWith("status.password"),
          "must have at least " + OperationsOptions.MIN_PASSWORD + " characters");
    }
    var _ = readPassword(settings); // A mistake stops the start before the node opens its log.
    return Optional.of(
        new OperationsOptions(
            listen.get(),
            password.map(Secret::revealSource),
            settings.path("data"),
            Optional.empty(),
            settings.isOn("status.changes"),
            tls));
  }

  /** Returns the password that only reads, and refuses one that would not restrict its users. */
  static Optional<Secret> readPassword(Settings settings) {
    Optional<Secret> second = settings.secret("status.read-password");
    if (second.isEmpty()) {
      return second;
    }
    String text = second.get().reveal().strip();
    Optional<Secret> first = settings.secret("status.password");
    String name = settings.nameOf("status.password");
    Predicate<String> keys = key -> key.startsWith("status.read-password");
    if (text.length() < OperationsOptions.MIN_PASSWORD) {
      settings.refuse(keys, "must have at least " + OperationsOptions.MIN_PASSWORD + " characters");
    } else if (first.isEmpty() && !settings.isOn("status.tls")) {
      settings.refuse(keys, "restricts nobody while the port needs no password; set " + name);
    } else if (first.filter(it -> it.reveal().strip().equals(text)).isPresent()) {
      settings.refuse(keys, "equals " + name + ", which allows more; choose another password");
    }
    return second;
  }

  private static IllegalArgumentException withoutCertificate(Settings settings) {
    return new IllegalArgumentException(
        "%s requires the certificate of this node; set %s and the other key files"
            .formatted(settings.nameOf("status.tls"), settings.nameOf("tls.cert-file")));
  }

  private static InetSocketAddress address(String text) {
    if (!text.matches(".+:[0-9]+")) {
      throw new IllegalArgumentException(
          "expected a host and a port such as 127.0.0.1:8081, was '" + text + "'");
    }
    return Values.address(text);
  }

  /** A class of its own, so that the optional transport is loaded only for TLS. */
  private static final class Certificates {

    static Supplier<SSLContext> of(Settings settings) throws IOException {
      Settings borrowed = settings.unread().or(settings); // The transport must read them too.
      return RotatingContext.of(
          KeyFiles.from(borrowed, "tls").orElseThrow(() -> withoutCertificate(settings)));
    }
  }
}
