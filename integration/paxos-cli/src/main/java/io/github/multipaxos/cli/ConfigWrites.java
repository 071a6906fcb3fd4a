package io.github.multipaxos.cli;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.github.multipaxos.Codec;
import io.github.multipaxos.cli.file.FileCommands.Failure;
import io.github.multipaxos.coordination.Config;
import io.github.multipaxos.coordination.Coordination;
import io.github.multipaxos.operations.json.Json;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** The subcommands of {@code config} that write. */
final class ConfigWrites {

  private ConfigWrites() {}

  /** A write of one key, with its conditions. */
  abstract static class Write extends ServiceCommand {

    @Parameters(index = "0", paramLabel = "KEY", description = "The key.")
    String key = "";

    @Option(
        names = "--if-version",
        paramLabel = "VERSION",
        description =
            "Only if the entry has this version; 0 if it must not exist. Else exit code 73.")
    @Nullable Long version;

    @Option(
        names = "--if-held",
        paramLabel = "TOKEN",
        description = "Only while a lock is held with this token. Else exit code 74.")
    private @Nullable Long token;

    @Option(names = "--json", description = "Print the answer as JSON.")
    boolean isJson;

    Config<byte[]> config(Coordination cluster) {
      if (version != null && version < 0) {
        throw new IllegalArgumentException("--if-version must be at least 0, was " + version);
      }
      Config<byte[]> config = cluster.config(Codec.bytes());
      return token == null ? config : config.ifHeld(token);
    }

    Failure conflict() {
      return new Failure(
          CONFLICT,
          "'"
              + key
              + "' was not changed, because it "
              + (Objects.equals(version, 0L) ? "exists" : "does not have version " + version)
              + "; read it again with 'paxos config get --with-version'");
    }

    void printJson(long newVersion) {
      print(Json.of(new TreeMap<>(Map.of("key", key, "version", newVersion))));
    }
  }

  @Command(
      name = "put",
      mixinStandardHelpOptions = true,
      sortOptions = false,
      description = {"Sets the value of a key, and prints its new version.", ""})
  static final class Put extends Write {

    private static final int MAX_BYTES = 256 << 10;

    @Parameters(
        index = "1",
        arity = "0..1",
        paramLabel = "VALUE",
        description =
            "Text of at most 256 KiB. Default: the standard input, which other users cannot see. Put --"
                + " before a value that begins with -.")
    private @Nullable String value;

    @Option(
        names = "--ttl",
        paramLabel = "TIME",
        converter = Time.class,
        description = "Delete the entry after this time. Default: never.")
    private @Nullable Duration ttl;

    @Override
    int run(Coordination cluster, Termination termination) throws Failure {
      Config<byte[]> config = ttl == null ? config(cluster) : config(cluster).expiringAfter(ttl);
      byte[] bytes =
          value != null
              ? value.getBytes(UTF_8)
              : servers.await(CompletableFuture.supplyAsync(Put::input), termination);
      ConfigReads.text("the value", ByteBuffer.wrap(bytes));
      servers.reach(cluster, termination);
      long written =
          version == null
              ? servers.result(config.put(key, bytes))
              : servers
                  .result(config.compareAndSet(key, version, bytes))
                  .orElseThrow(this::conflict);
      if (isJson) {
        printJson(written);
      } else {
        print(Long.toString(written));
      }
      return 0;
    }

    private static byte[] input() {
      try {
        byte[] bytes = System.in.readNBytes(MAX_BYTES + 1);
        if (bytes.length > MAX_BYTES) {
          throw new IllegalArgumentException("the standard input has more than 256 KiB");
        }
        return bytes;
      } catch (IOException e) {
        throw new UncheckedIOException(e);
      }
    }
  }

  @Command(
      name = "delete",
      mixinStandardHelpOptions = true,
      sortOptions = false,
      description = {"Deletes a key. The exit code is 1 if it does not exist.", ""})
  static final class Delete extends Write {

    @Override
    int run(Coordination cluster, Termination termination) throws Failure {
      Config<byte[]> config = config(cluster);
      servers.reach(cluster, termination);
      if (version == null && !servers.result(config.delete(key))) {
        throw new Failure(ABSENT, "the key '" + key + "' does not exist");
      } else if (version != null && !servers.result(config.compareAndDelete(key, version))) {
        throw conflict();
      }
      if (isJson) {
        printJson(0);
      }
      return 0;
    }
  }
}
