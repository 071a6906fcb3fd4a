package io.github.multipaxos.examples.kv;

import io.github.multipaxos.PaxosConfig;
import io.github.multipaxos.examples.kv.resp.ClientOptions;
import io.github.multipaxos.server.Converters;
import io.github.multipaxos.server.FileDescriptors;
import io.github.multipaxos.server.ListenOptions;
import io.github.multipaxos.server.NodeOptions;
import java.time.Duration;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** The command line options of the server. picocli sets the fields. */
final class Options {

  static final String BOOTSTRAP = "KV_BOOTSTRAP";

  /** The largest command, enough for MSET with 10,000 keys. Must be the same on every node. */
  private static final int COMMAND_BYTES = 4 << 20;

  @Mixin private final NodeOptions node = new NodeOptions();

  @Option(
      names = "--port",
      defaultValue = "6379",
      paramLabel = "PORT",
      description = "The port for clients; 0 selects a free port. Default: ${DEFAULT-VALUE}.")
  private int port;

  @Option(
      names = "--bind",
      defaultValue = "127.0.0.1",
      paramLabel = "ADDRESS",
      description =
          "The address to listen on for clients. Others than loopback addresses require a password"
              + " and TLS, or --trusted-network. Default: ${DEFAULT-VALUE}.")
  private String bind = "";

  @Option(
      names = "--max-clients",
      paramLabel = "COUNT",
      converter = Converters.CountConverter.class,
      description =
          "The maximum number of connected clients; further clients are refused. Default: 10000, or"
              + " fewer if the open file limit of the process is too low.")
  private @Nullable Integer maxClients;

  @Option(
      names = "--client-memory",
      paramLabel = "SIZE",
      converter = Converters.SizeConverter.class,
      preprocessor = Converters.SeveralWords.class,
      description =
          "The maximum memory for requests and unread replies of all clients, for example 64MiB; at"
              + " least 8MiB. Above the limit the server closes the clients that have been idle"
              + " longest. Default: a quarter of the heap.")
  private @Nullable Long clientMemoryBytes;

  @Option(
      names = "--timeout",
      defaultValue = "5s",
      paramLabel = "TIME",
      converter = Converters.DurationConverter.class,
      preprocessor = Converters.SeveralWords.class,
      description = "The timeout of a request, for example 5s or 800ms. Default: ${DEFAULT-VALUE}.")
  private Duration timeout = Duration.ZERO;

  @Option(
      names = "--lease",
      defaultValue = "0s",
      paramLabel = "TIME",
      converter = Converters.DurationConverter.class,
      preprocessor = Converters.SeveralWords.class,
      description =
          "The duration of the leader lease that READ LEASE uses, for example 500ms. Must be the"
              + " same on every node; 0s disables leases. Default: ${DEFAULT-VALUE}.")
  private Duration lease = Duration.ZERO;

  /** Validates the options and returns the identity and configuration of the node. */
  KvNode.Settings settings(Map<String, String> environment) {
    int id = node.id();
    ListenOptions.requirePort("--port", port);
    PaxosConfig config =
        node.config()
            .operationTimeout(timeout)
            .maxCommandBytes(COMMAND_BYTES)
            .leaseDuration(lease)
            .build();
    return new KvNode.Settings(
        node.cluster(),
        id,
        node.members(),
        start(),
        config,
        node.isExisting(BOOTSTRAP, environment));
  }

  private KvNode.Start start() {
    if (node.isWitness()) {
      return KvNode.Start.WITNESS;
    }
    return node.isJoining() ? KvNode.Start.JOINING : KvNode.Start.FIRST_MEMBER;
  }

  NodeOptions node() {
    return node;
  }

  /** Returns the client options. Limits the number of clients by the available descriptors. */
  ClientOptions clients(FileDescriptors descriptors) {
    if (maxClients != null && maxClients < 1) {
      throw new IllegalArgumentException("--max-clients must be at least 1, was " + maxClients);
    }
    long memoryBytes =
        clientMemoryBytes == null ? ClientOptions.defaultMemoryBytes() : clientMemoryBytes;
    if (memoryBytes < 2 * COMMAND_BYTES) {
      throw new IllegalArgumentException(
          "--client-memory must be at least 8MiB, was "
              + memoryBytes
              + " bytes; without this option it is a quarter of the heap, which java -Xmx sets");
    }
    long heapBytes = Runtime.getRuntime().maxMemory();
    if (memoryBytes > heapBytes / 2) {
      throw new IllegalArgumentException(
          "--client-memory must be at most half of the heap, which is "
              + (heapBytes >> 20)
              + " MiB; set it lower, or raise java -Xmx");
    }
    ListenOptions.forClients(bind, port);
    int most = descriptors.maxClients(maxClients == null ? 0 : maxClients);
    return new ClientOptions(bind, port, most, memoryBytes);
  }
}
