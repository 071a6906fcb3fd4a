package io.github.multipaxos.examples.kv;

import io.github.multipaxos.PaxosConfig;
import io.github.multipaxos.examples.kv.resp.ClientOptions;
import io.github.multipaxos.examples.kv.resp.ClientSecurity;
import io.github.multipaxos.examples.kv.resp.Password;
import io.github.multipaxos.server.Flag;
import io.github.multipaxos.server.ServerOptions;
import io.github.multipaxos.text.Settings;
import io.github.multipaxos.text.parse.Values;
import io.github.multipaxos.transport.netty.tls.KeyFiles;
import java.net.InetSocketAddress;
import java.util.List;

/** The settings that the key-value server has beside those of every server. */
final class Options {

  /** The largest command is enough for MSET with 10,000 keys. */
  static final PaxosConfig DEFAULTS = PaxosConfig.builder().maxCommandBytes(4 << 20).build();

  static final List<Flag> FLAGS =
      List.of(
          Flag.cluster("default"),
          Flag.of("--port PORT=6379", "port", "The port for clients; 0 selects a free port."),
          Flag.of(
              "--bind ADDRESS=127.0.0.1",
              "bind",
              "The address to listen on for clients. Others than loopback addresses require a password and TLS, or --trusted-network."),
          Flag.of(
              "--password-file FILE",
              "serve.password-file",
              "A file whose first line is the password for clients. Default: the environment variable KV_PASSWORD; without it, clients need no password."),
          Flag.of(
              "--client-memory SIZE",
              "client-memory",
              "The maximum memory for requests and unread replies of all clients, for example 64MiB; at least 8MiB. Above the limit the server closes the clients that have been idle longest. Default: a quarter of the heap."),
          Flag.of(
              "--timeout TIME=5s",
              "operation-timeout",
              "The timeout of a request, for example 5s or 800ms."),
          Flag.of(
              "--lease TIME=0s",
              "lease-duration",
              "The duration of the leader lease that READ LEASE uses, for example 500ms. Must be the same on every node; 0s disables leases."));

  private Options() {}

  static ClientOptions clients(ServerOptions options) {
    Settings settings = options.settings();
    settings.refuse(
        key -> key.matches("serve\\.(?!listen|password|max-connections|trusted-network).*"),
        "does not apply to the Redis protocol of kv-server; remove it");
    ClientSecurity security =
        new ClientSecurity(KeyFiles.from(settings, "tls"), options.password().map(Password::new));
    boolean isSafe = security.tls().isPresent() && security.password().isPresent();
    InetSocketAddress address =
        options.clientAddress(
            "127.0.0.1", 6379, isSafe ? "" : "a password and the --tls-... options");
    return new ClientOptions(
            address.getHostString(), address.getPort(), options.maxClients(), memoryBytes(options))
        .with(security);
  }

  private static long memoryBytes(ServerOptions options) {
    long bytes =
        options
            .settings()
            .get("client-memory", Values::size)
            .orElse(ClientOptions.defaultMemoryBytes());
    long least = 2L * Math.max(DEFAULTS.maxCommandBytes(), options.config().maxCommandBytes());
    if (bytes < least) {
      throw new IllegalArgumentException(
          "--client-memory must be at least %sMiB, was %s bytes; without this option it is a quarter of the heap, which java -Xmx sets"
              .formatted(-(-least >> 20), bytes));
    }
    long heapBytes = Runtime.getRuntime().maxMemory();
    if (bytes > heapBytes / 2) {
      throw new IllegalArgumentException(
          "--client-memory must be at most half of the heap, which is "
              + (heapBytes >> 20)
              + " MiB; set it lower, or raise java -Xmx");
    }
    return bytes;
  }
}
