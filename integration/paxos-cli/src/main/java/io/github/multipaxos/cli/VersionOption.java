package io.github.multipaxos.cli;

import io.github.multipaxos.model.Versions;
import java.io.IOException;
import java.net.JarURLConnection;
import java.net.URL;
import java.util.Objects;
import java.util.Optional;
import picocli.CommandLine;

/** What {@code --version} prints. */
final class VersionOption {

  private VersionOption() {}

  /** Sets the output for this command and all commands below it. */
  static void addTo(CommandLine command) {
    command.getCommandSpec().versionProvider(VersionOption::lines);
    command.getSubcommands().values().forEach(VersionOption::addTo);
  }

  private static String[] lines() throws IOException {
    String version = VersionOption.class.getPackage().getImplementationVersion();
    return new String[] {
      "paxos " + Objects.requireNonNullElse(version, "unknown"),
      "level " + Versions.NEWEST_LEVEL,
      "commit " + commit().orElse("unknown")
    };
  }

  /** The build writes the commit into the manifest of {@code paxos.jar}, and into no other jar. */
  private static Optional<String> commit() throws IOException {
    URL self = VersionOption.class.getResource("VersionOption.class");
    if (self != null && self.openConnection() instanceof JarURLConnection jar) {
      return Optional.ofNullable(jar.getMainAttributes()).map(it -> it.getValue("Paxos-Commit"));
    }
    return Optional.empty();
  }
}
