package io.github.multipaxos.cli;

import io.github.multipaxos.cli.file.FileCommands;
import io.github.multipaxos.cli.file.FileCommands.Failure;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** The subcommand that sends one typed request. */
@Command(
    name = "call",
    mixinStandardHelpOptions = true,
    description = {
      "Sends a command or a query to a service, and prints its result as JSON.",
      "",
      CallPaths.NEEDS
          + " 'paxos requests' lists the requests. After the exit code 76, a command may have been"
          + " applied. With the same --key, you can then repeat it safely, on any member. Stop if the message says not to repeat it.",
      ""
    },
    footer = {
      "",
      "Examples:",
      "  paxos call TopUp '{\"tenant\":\"acme\",\"credit\":2.50}' --key acme:7f3a",
      "  paxos call SetSecret - < secret.json"
    })
final class CallCommand implements Callable<Integer> {

  /** More than a member takes. */
  private static final int MAX_INPUT_BYTES = 1 << 20;

  private static final char UNDECODABLE = 0xFFFD;

  @SuppressWarnings("NullAway.Init") // picocli sets it
  @Spec
  private CommandSpec spec;

  @Parameters(
      index = "0",
      paramLabel = "REQUEST",
      description = "A name that 'paxos requests' lists.")
  private String name = "";

  @Parameters(
      index = "1",
      arity = "0..1",
      paramLabel = "JSON",
      description =
          "The components of the request, if it has any. With -, they come from the standard"
              + " input, which keeps a secret out of the list of processes.")
  private String json = "{}";

  @Option(
      names = "--key",
      paramLabel = "KEY",
      description =
          "The idempotency key of a command. A repetition with this key gets the first outcome.")
  private @Nullable String key;

  @Option(
      names = "--retention",
      paramLabel = "TIME",
      description = "How long the service keeps the key, such as 10m or 7d. Default: a day.")
  private @Nullable String retention;

  @Mixin private final CallPaths member = new CallPaths();

  @Override
  public Integer call() throws Exception {
    if (name.isBlank()) {
      throw new Failure(FileCommands.USAGE, "name a request; 'paxos requests' lists them");
    }
    Map<String, String> headers = new HashMap<>();
    if (key != null) { // This form of RFC 9651 keeps spaces, quotes and all other characters.
      headers.put("Idempotency-Key", "%\"" + CallPaths.percentEncoded(decoded(key)) + "\"");
    }
    if (retention != null) {
      headers.put("Paxos-Key-Retention", retention.replaceAll("[^ -~]", "?"));
    }
    String result = member.call(decoded(name).strip(), content(), headers);
    PrintWriter out = spec.commandLine().getOut();
    out.println(result.strip());
    out.flush();
    return 0;
  }

  private byte[] content() throws Failure, IOException {
    if (!json.equals("-")) {
      return decoded(json).getBytes(StandardCharsets.UTF_8);
    }
    byte[] input = System.in.readNBytes(MAX_INPUT_BYTES + 1);
    if (input.length > MAX_INPUT_BYTES) {
      throw new Failure(FileCommands.USAGE, "the request is too large; send less at once");
    }
    return input;
  }

  /** Refuses an argument that the JVM has garbled, because the service would store it so. */
  private static String decoded(String argument) throws Failure {
    if (argument.indexOf(UNDECODABLE) >= 0) {
      throw new Failure(
          FileCommands.USAGE,
          "an argument has characters that the locale of this terminal lacks; set LC_ALL=C.UTF-8");
    }
    return argument;
  }
}
