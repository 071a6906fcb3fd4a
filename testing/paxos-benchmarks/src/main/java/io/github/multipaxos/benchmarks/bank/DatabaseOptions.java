package io.github.multipaxos.benchmarks.bank;

import io.github.multipaxos.testkit.process.FailedRunException;
import io.github.multipaxos.testkit.process.PostgresProcess;
import io.github.multipaxos.testkit.process.Site;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import picocli.CommandLine;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;

/** The options that choose the databases of a {@link Bank}. */
public final class DatabaseOptions {

  @Option(
      names = "--database",
      paramLabel = "URL",
      description =
          "Give it twice to use your own PostgreSQL servers:"
              + " jdbc:postgresql://HOST:PORT/DATABASE?user=USER. Put the password in ~/.pgpass, or"
              + " append &password=PASSWORD. Each gets one new table, which is dropped at the end.")
  private List<String> urls = List.of();

  @Option(
      names = "--postgres",
      description =
          "Start two servers of the installed PostgreSQL. Without this and --database, two H2"
              + " servers are started.")
  private boolean startsPostgres;

  /** Creates the options for a parser to fill. */
  public DatabaseOptions() {}

  /** Returns options that start PostgreSQL if it is installed, and H2 otherwise. */
  public static DatabaseOptions installed() {
    DatabaseOptions options = new DatabaseOptions();
    options.startsPostgres = PostgresProcess.programs().isPresent();
    return options;
  }

  /** Checks the options. The messages never repeat a URL, which may have a password. */
  public void check(CommandLine command) {
    if (!urls.isEmpty() && startsPostgres) {
      throw new ParameterException(command, "give either --postgres or --database, not both");
    }
    if (!urls.isEmpty() && urls.size() != 2) {
      throw new ParameterException(command, "give --database twice, once for each database");
    }
    for (int i = 0; i < urls.size(); i++) {
      if (!Database.isPostgresUrl(urls.get(i))) {
        throw new ParameterException(
            command,
            "the "
                + (i == 0 ? "first" : "second")
                + " --database is not a URL of the form"
                + " jdbc:postgresql://HOST:PORT/DATABASE?user=USER");
      }
    }
  }

  Database open(Site site, Path parent, int index, String table)
      throws IOException, InterruptedException, FailedRunException {
    String name = index == 0 ? Teller.FIRST : Teller.SECOND;
    if (!urls.isEmpty()) {
      return new Database(name, urls.get(index), table, null);
    }
    return startsPostgres
        ? PostgresServer.create(site, parent, name, table)
        : H2Server.start(site, name, table);
  }
}
