package io.github.multipaxos.examples.kv;

import io.github.multipaxos.PaxosConfig;
import io.github.multipaxos.examples.kv.resp.ClientOptions;
import io.github.multipaxos.log.Durability;
import io.github.multipaxos.log.FileLogOptions;
import io.github.multipaxos.model.ClusterId;
import io.github.multipaxos.model.Member;
import io.github.multipaxos.model.Members;
import io.github.multipaxos.model.NodeId;
import io.github.multipaxos.text.OptionFiles;
import io.github.multipaxos.text.Values;
import io.github.multipaxos.transport.netty.NettyOptions;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Stack;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.IParameterPreprocessor;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.Model.ArgSpec;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;
import picocli.CommandLine.TypeConversionException;

/** The command line options of the server. picocli sets the fields. */
final class Options {

  /** The largest command, enough for MSET with 10,000 keys. Must be the same on every node. */
  private static final int COMMAND_BYTES = 4 << 20;

  @Option(names = "--id", required = true, paramLabel = "ID", description = "The id of this node.")
  private int id;

  @Option(
      names = "--members",
      paramLabel = "MEMBERS",
      converter = MembersConverter.class,
      preprocessor = SeveralWords.class,
      description =
          "All members and their peer addresses: id=host:port,id=host:port,…"
              + " Required, except with --join-as.")
  private @Nullable Members members;

  @Option(
      names = "--join-as",
      paramLabel = "HOST:PORT",
      description =
          "Join a cluster that exists, without --members. The members connect to this node at this"
              + " address after the command MEMBER ADD or MEMBER REPLACE.")
  private @Nullable String joinAddress;

  @Option(
      names = "--join",
      description =
          "Join a cluster that exists. --members contains this node and some of the present"
              + " members. The node votes after the command MEMBER ADD or MEMBER REPLACE.")
  private boolean isJoining;

  @Option(
      names = "--witness",
      description =
          "Join a cluster that exists as a witness, which votes but stores no keys and never leads."
              + " The node votes after the command MEMBER WITNESS.")
  private boolean isWitness;

  @Option(
      names = "--existing",
      description =
          "Refuse to start if the data directory is missing or empty, and so never found a cluster."
              + " Give it to a first member at every start but the very first. The environment"
              + " variable KV_BOOTSTRAP=false does the same, except for a node that joins.")
  private boolean isExisting;

  @Option(
      names = "--data",
      required = true,
      paramLabel = "DIR",
      description =
          "The data directory of this node. It is created if it does not exist, except with --existing.")
  private @Nullable Path data;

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
      converter = CountConverter.class,
      description =
          "The maximum number of connected clients; further clients are refused. Default: 10000, or"
              + " fewer if the open file limit of the process is too low.")
  private @Nullable Integer maxClients;

  @Option(
      names = "--client-memory",
      paramLabel = "SIZE",
      converter = SizeConverter.class,
      preprocessor = SeveralWords.class,
      description =
          "The maximum memory for requests and unread replies of all clients, for example 64MiB; at"
              + " least 8MiB. Above the limit the server closes the clients that have been idle"
              + " longest. Default: a quarter of the heap.")
  private @Nullable Long clientMemoryBytes;

  @Option(
      names = "--listen",
      paramLabel = "ADDRESS",
      converter = AddressConverter.class,
      description =
          "The address to listen on for the other members, for example 10.0.0.1 or 10.0.0.1:7001."
              + " Default: the port in --members, on all interfaces, or on the loopback interface if"
              + " the address in --members is a loopback address.")
  private @Nullable InetSocketAddress listen;

  @Option(
      names = "--cluster",
      defaultValue = "default",
      paramLabel = "NAME",
      converter = ClusterConverter.class,
      description =
          "The name of the cluster. Nodes of other clusters are refused. Default:"
              + " ${DEFAULT-VALUE}.")
  private @Nullable ClusterId cluster;

  @Option(
      names = "--durability",
      defaultValue = "fsync",
      paramLabel = "MODE",
      converter = DurabilityOption.class,
      description =
          "fsync, or unsafe-no-sync, which may lose acknowledged writes in a power failure."
              + " Default: ${DEFAULT-VALUE}.")
  private Durability durability = Durability.FSYNC;

  @Option(
      names = "--timeout",
      defaultValue = "5s",
      paramLabel = "TIME",
      converter = DurationConverter.class,
      preprocessor = SeveralWords.class,
      description = "The timeout of a request, for example 5s or 800ms. Default: ${DEFAULT-VALUE}.")
  private Duration timeout = Duration.ZERO;

  @Option(
      names = "--snapshot-every",
      defaultValue = "256MiB",
      paramLabel = "SIZE",
      converter = SizeConverter.class,
      preprocessor = SeveralWords.class,
      description =
          "The log size after which the node takes a snapshot and deletes older log segments, for"
              + " example 256MiB; at least the size of the last snapshot. Default: ${DEFAULT-VALUE}.")
  private long snapshotBytes;

  @Option(
      names = "--segment-size",
      paramLabel = "SIZE",
      converter = SizeConverter.class,
      preprocessor = SeveralWords.class,
      description =
          "The size of a log segment file, at most 1GiB. Default: 64MiB, or half of"
              + " --snapshot-every if that is less.")
  private @Nullable Long segmentBytes;

  @Option(
      names = "--lease",
      defaultValue = "0s",
      paramLabel = "TIME",
      converter = DurationConverter.class,
      preprocessor = SeveralWords.class,
      description =
          "The duration of the leader lease that READ LEASE uses, for example 500ms. Must be the"
              + " same on every node; 0s disables leases. Default: ${DEFAULT-VALUE}.")
  private Duration lease = Duration.ZERO;

  @Option(
      names = "--upgrade-delay",
      defaultValue = "300s",
      paramLabel = "TIME",
      converter = DurationConverter.class,
      preprocessor = SeveralWords.class,
      description =
          "For how long all members must have run a newer release before the cluster uses what it"
              + " adds, after which none can go back; 0s waits for MEMBER UPGRADE. Default:"
              + " ${DEFAULT-VALUE}.")
  private Duration upgradeDelay = Duration.ZERO;

  /** Validates the options and returns the identity and configuration of the node. */
  KvNode.Settings settings(Map<String, String> environment) {
    if (cluster == null) {
      throw new IllegalStateException("the command line has not been parsed yet");
    }
    Members members = members();
    if (id < 1 || members.get(NodeId.of(id)).isEmpty()) {
      throw new IllegalArgumentException("--id " + id + " is not one of --members " + members);
    }
    if (port < 0 || port > 65_535) {
      throw new IllegalArgumentException("--port must be 0 to 65535, was " + port);
    }
    if (segmentBytes != null && (segmentBytes < 32 << 10 || segmentBytes > 1 << 30)) {
      throw new IllegalArgumentException(
          "--segment-size must be from 32KiB to 1GiB, was " + segmentBytes + " bytes");
    }
    if (snapshotBytes < 1 << 10) {
      throw new IllegalArgumentException(
          "--snapshot-every must be at least 1KiB, was "
              + snapshotBytes
              + " bytes; add a unit, as in 256MiB");
    }
    PaxosConfig config =
        PaxosConfig.builder()
            .operationTimeout(timeout)
            .maxCommandBytes(COMMAND_BYTES)
            .snapshotBytes(snapshotBytes)
            .leaseDuration(lease)
            .upgradeDelay(upgradeDelay)
            .build();
    boolean mustNotFound = !mayBootstrap(environment) && start() == KvNode.Start.FIRST_MEMBER;
    return new KvNode.Settings(
        cluster.name(), id, members, start(), config, isExisting || mustNotFound);
  }

  private static boolean mayBootstrap(Map<String, String> environment) {
    try {
      return Values.bool(environment.getOrDefault("KV_BOOTSTRAP", "true"));
    } catch (IllegalArgumentException e) {
      throw new IllegalArgumentException(
          "the environment variable KV_BOOTSTRAP: " + e.getMessage(), e);
    }
  }

  private Members members() {
    if (members != null && joinAddress == null) {
      return members;
    }
    if (members != null || joinAddress == null) {
      throw new IllegalArgumentException(
          "give either --members, or --join-as with the address of this node if it is a new member");
    }
    return Members.of(List.of(Member.parse(NodeId.of(id), joinAddress)));
  }

  private KvNode.Start start() {
    if (isWitness) {
      return KvNode.Start.WITNESS;
    }
    return isJoining || joinAddress != null ? KvNode.Start.JOINING : KvNode.Start.FIRST_MEMBER;
  }

  Path data() {
    if (data == null) {
      throw new IllegalStateException("the command line has not been parsed yet");
    }
    return data;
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
    requireNoPort("--bind", bind, "--port");
    if (new InetSocketAddress(bind, port)
        .isUnresolved()) { // not an invalid option: it may resolve later
      throw new IllegalStateException(
          "cannot listen for clients on '" + bind + "': unknown host; check --bind");
    }
    int most = descriptors.maxClients(maxClients == null ? 0 : maxClients);
    return new ClientOptions(bind, port, most, memoryBytes);
  }

  /** Refuses a port in place of an address, which the JDK would read as an IP address. */
  static void requireNoPort(String option, String address, String portOption) {
    if (address.matches("[1-9][0-9]{0,4}")) {
      throw new IllegalArgumentException(
          option + " takes an address such as 0.0.0.0; give the port with " + portOption);
    }
  }

  NettyOptions transport() {
    NettyOptions.Builder options = NettyOptions.builder();
    return (listen == null ? options : options.listen(listen)).build();
  }

  FileLogOptions log() {
    FileLogOptions options = FileLogOptions.DEFAULT.withDurability(durability);
    long bytes = segmentBytes == null ? defaultSegmentBytes(options) : segmentBytes;
    return options.withSegmentBytes(bytes / options.blockBytes() * options.blockBytes());
  }

  /**
   * Returns a segment size of at most half of {@code --snapshot-every}. The log deletes whole
   * segments only, so larger segments would keep more log than configured.
   */
  private long defaultSegmentBytes(FileLogOptions options) {
    return Math.max(1 << 20, Math.min(options.segmentBytes(), snapshotBytes / 2));
  }

  /** Has the server read its option files with {@link OptionFiles}. */
  @Spec(Spec.Target.MIXEE)
  void readOptionFiles(CommandSpec server) {
    server.parser().expandAtFiles(false);
    server.preprocessor(
        (stack, command, option, info) -> {
          List<String> words = new ArrayList<>(stack);
          Collections.reverse(words);
          try {
            words = new ArrayList<>(OptionFiles.expand(words));
          } catch (IOException e) {
            throw new ParameterException(command.commandLine(), e.getMessage(), e);
          }
          Collections.reverse(words);
          stack.clear();
          stack.addAll(words);
          return false;
        });
  }

  /** Joins the words up to the next option, so that {@code 64 MiB} or a list needs no quotes. */
  static final class SeveralWords implements IParameterPreprocessor {
    @Override
    public boolean preprocess(
        Stack<String> words, CommandSpec command, ArgSpec option, Map<String, Object> info) {
      while (words.size() > 1
          && !words.peek().startsWith("-")
          && !words.get(words.size() - 2).startsWith("-")) {
        words.push(words.pop() + " " + words.pop());
      }
      return false;
    }
  }

  /** Reports what a parser refuses without the name of the exception. */
  private abstract static class Converter<T> implements ITypeConverter<T> {
    private final Function<String, T> parser;

    Converter(Function<String, T> parser) {
      this.parser = parser;
    }

    @Override
    public T convert(String text) {
      try {
        return parser.apply(text);
      } catch (IllegalArgumentException e) {
        throw new TypeConversionException(e.getMessage());
      }
    }
  }

  static final class MembersConverter extends Converter<Members> {
    MembersConverter() {
      super(Members::parse);
    }
  }

  static final class AddressConverter extends Converter<InetSocketAddress> {
    AddressConverter() {
      super(Values::address);
    }
  }

  static final class ClusterConverter extends Converter<ClusterId> {
    ClusterConverter() {
      super(text -> new ClusterId(text.strip()));
    }
  }

  static final class DurabilityOption extends Converter<Durability> {
    DurabilityOption() {
      super(text -> Values.word(text, Durability.class));
    }
  }

  static final class SizeConverter extends Converter<Long> {
    SizeConverter() {
      super(Values::size);
    }
  }

  static final class DurationConverter extends Converter<Duration> {
    DurationConverter() {
      super(Values::duration);
    }
  }

  static final class CountConverter extends Converter<Integer> {
    CountConverter() {
      super(Values::integer);
    }
  }
}
