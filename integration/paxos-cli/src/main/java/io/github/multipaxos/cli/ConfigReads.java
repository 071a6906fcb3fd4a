package io.github.multipaxos.cli;

import io.github.multipaxos.Codec;
import io.github.multipaxos.cli.file.FileCommands.Failure;
import io.github.multipaxos.coordination.ConfigListener;
import io.github.multipaxos.coordination.Coordination;
import io.github.multipaxos.coordination.Versioned;
import io.github.multipaxos.operations.json.Json;
import io.github.multipaxos.operations.text.TerminalText;
import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** The subcommands of {@code config} that read. */
final class ConfigReads {

  private ConfigReads() {}

  /** Describes an entry; one that does not exist has the version 0. */
  static Map<String, Object> json(String key, Optional<Versioned<String>> entry) {
    Map<String, Object> json = new LinkedHashMap<>();
    json.put("key", key);
    json.put("version", entry.map(Versioned::version).orElse(0L));
    entry.ifPresent(it -> json.put("value", it.value()));
    return json;
  }

  /** Decodes a value. Replacing what is not UTF-8 would change it without notice. */
  static String text(String what, ByteBuffer bytes) {
    try {
      return StandardCharsets.UTF_8.newDecoder().decode(bytes).toString();
    } catch (CharacterCodingException e) {
      throw new IllegalArgumentException(
          what + " is not text in UTF-8; this command needs that, or base64", e);
    }
  }

  private static String line(String key, Versioned<String> entry) {
    return key + "\t" + entry.version() + "\t" + TerminalText.line(entry.value());
  }

  @Command(
      name = "get",
      mixinStandardHelpOptions = true,
      sortOptions = false,
      description = {"Prints the value of a key. The exit code is 1 if there is none.", ""})
  static final class Get extends ServiceCommand {

    @Parameters(paramLabel = "KEY", description = "The key.")
    private String key = "";

    @Option(names = "--with-version", description = "Print the version and a space first.")
    private boolean showsVersion;

    @Option(names = "--json", description = "Print the answer as JSON.")
    private boolean isJson;

    @Override
    int run(Coordination cluster, Termination termination) throws Failure {
      var entry =
          servers
              .await(cluster.config(Codec.bytes()).get(key), termination)
              .map(
                  it ->
                      new Versioned<>(
                          text("the value of '" + key + "'", ByteBuffer.wrap(it.value())),
                          it.version()));
      if (isJson) {
        print(Json.of(json(key, entry)));
      } else if (entry.isPresent()) {
        String value = entry.get().value();
        out().print((showsVersion ? entry.get().version() + " " : "") + value);
        out().print(value.endsWith("\n") ? "" : "\n");
      } else {
        say("the key '" + key + "' does not exist");
      }
      requirePrinted();
      return entry.isPresent() ? 0 : ABSENT;
    }
  }

  @Command(
      name = "list",
      mixinStandardHelpOptions = true,
      sortOptions = false,
      description = {"Prints key, version and value of each entry, separated by tabs.", ""})
  static final class Listing extends ServiceCommand {

    @Parameters(arity = "0..1", paramLabel = "PREFIX", description = "Only keys that begin so.")
    private String prefix = "";

    @Option(names = "--json", description = "Print the answer as JSON.")
    private boolean isJson;

    @Override
    int run(Coordination cluster, Termination termination) throws Failure {
      var entries = servers.await(cluster.config(Codec.strings()).list(prefix), termination);
      if (isJson) {
        List<Object> all = new ArrayList<>();
        entries.forEach((key, entry) -> all.add(json(key, Optional.of(entry))));
        print(Json.of(Map.of("entries", all)));
      } else {
        entries.forEach((key, entry) -> out().println(line(key, entry)));
      }
      requirePrinted();
      return 0;
    }
  }

  @Command(
      name = "watch",
      mixinStandardHelpOptions = true,
      sortOptions = false,
      description = {
        "Prints the entries, and then every change, until it is terminated.",
        "",
        "A line is 'put', key, version and value, or 'delete' and key, separated by tabs. After a"
            + " long interruption all entries are printed again.",
        ""
      })
  static final class Watch extends ServiceCommand {

    @Parameters(arity = "0..1", paramLabel = "PREFIX", description = "Only keys that begin so.")
    private String prefix = "";

    @Option(names = "--json", description = "Print a JSON object for each; version 0 is deleted.")
    private boolean isJson;

    @Override
    int run(Coordination cluster, Termination termination) throws Failure {
      servers.reach(cluster, termination);
      CompletableFuture<Integer> end = new CompletableFuture<>();
      cluster
          .config(Codec.strings())
          .watch(
              prefix,
              new ConfigListener<>() {
                @Override
                public void onChange(String key, Optional<Versioned<String>> entry) {
                  if (!print(change(key, entry))) {
                    end.complete(0);
                  }
                }

                @Override
                public void onFailure(Throwable failure) {
                  onWatchFailure(failure, end);
                }
              });
      return servers.await(end, termination);
    }

    private String change(String key, Optional<Versioned<String>> entry) {
      return isJson
          ? Json.of(json(key, entry))
          : entry.map(it -> "put\t" + line(key, it)).orElse("delete\t" + key);
    }
  }
}
