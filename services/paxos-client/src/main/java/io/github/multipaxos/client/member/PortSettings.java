package io.github.multipaxos.client.member;

import io.github.multipaxos.text.Settings;
import io.github.multipaxos.text.parse.Values;
import io.github.multipaxos.transport.netty.tls.KeyFiles;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.function.Function;

/** Reads the settings {@code serve.*}. */
final class PortSettings {

  private final Settings settings;

  PortSettings(Settings settings) {
    this.settings = settings;
  }

  void applyTo(ClientServer.Builder<?> server) throws IOException {
    set("listen", PortSettings::address, it -> server.bind(it.getHostString()).port(it.getPort()));
    set("http.listen", PortSettings::address, server::takeCalls);
    set("addresses", it -> it, server::clientAddresses);
    settings
        .secret("serve.password")
        .or(() -> settings.secret("password"))
        .ifPresent(server::password);
    Optional<KeyFiles> files = KeyFiles.from(settings, "serve.tls");
    if (files.isPresent()) {
      server.tls(files.get());
    }
    if (settings.isOn("serve.certificates")) {
      server.acceptCertificates();
    }
    if (settings.isOn("serve.trusted-network")) {
      server.onTrustedNetwork();
    }
    set("max-connections", Values::integer, server::maxConnections);
    set("max-request-bytes", Values::intSize, server::maxRequestBytes);
    set("max-requests-per-second", Values::integer, server::maxRequestsPerSecond);
    set("handshake-timeout", Values::duration, server::handshakeTimeout);
    set("idle-timeout", Values::duration, server::idleTimeout);
    Limits now = server.limits();
    setPair(
        "max-requests-in-flight",
        Values::integer,
        now.requestsEach(),
        now.requests(),
        server::maxRequestsInFlight);
    setPair(
        "max-bytes-in-flight",
        Values::size,
        now.bytesEach(),
        now.bytes(),
        server::maxBytesInFlight);
    setPair("max-watches", Values::integer, now.watchesEach(), now.watches(), server::maxWatches);
  }

  /** A host alone would get a port that no client knows. */
  private static InetSocketAddress address(String text) {
    InetSocketAddress address = Values.address(text);
    if (!text.matches(".+:[0-9]+")) {
      throw new IllegalArgumentException("needs a host and a port, such as 127.0.0.1:7101");
    }
    return address;
  }

  /** Calls the setter within the parser, so that its refusal names the key too. */
  private <T> void set(String key, Function<String, T> parser, Function<T, ?> setter) {
    var _ = settings.get("serve." + key, parser.andThen(setter));
  }

  private <T extends Comparable<T>> void setPair(
      String key, Function<String, T> parser, T each, T total, BiFunction<T, T, ?> setter) {
    set(key, parser, it -> setter.apply(Collections.min(List.of(each, it)), it));
    T newTotal = settings.get("serve." + key, parser).orElse(total);
    set(key + "-per-connection", parser, it -> setter.apply(it, newTotal));
  }
}
