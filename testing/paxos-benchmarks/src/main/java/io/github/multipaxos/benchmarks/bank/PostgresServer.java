package io.github.multipaxos.benchmarks.bank;

import io.github.multipaxos.testkit.process.FailedRunException;
import io.github.multipaxos.testkit.process.PostgresProcess;
import io.github.multipaxos.testkit.process.Site;
import java.io.IOException;
import java.nio.file.Path;
import java.util.UUID;

/** A PostgreSQL server from the installed programs, with its default durability. */
record PostgresServer(PostgresProcess process) implements Server {

  /** Creates and starts a server. Its directory is beside the site's, because its owner differs. */
  static Database create(Site site, Path parent, String name, String table)
      throws IOException, InterruptedException, FailedRunException {
    Path programs =
        PostgresProcess.programs()
            .orElseThrow(
                () ->
                    new FailedRunException(
                        "PostgreSQL's initdb is neither in the PATH nor under /usr/lib/postgresql;"
                            + " install it, or leave out --postgres to use H2"));
    Path directory = site.newDirectory(parent);
    PostgresProcess process =
        site.own(
            () -> new PostgresProcess(programs, directory, "--max_connections=300"),
            PostgresProcess::close);
    String password = UUID.randomUUID().toString();
    process.initialize("bank", password, "scram-sha-256");
    process.start();
    String url = process.url() + "?user=bank&password=" + password;
    return new Database(name, url, table, new PostgresServer(process));
  }

  @Override
  public void start() throws IOException, InterruptedException {
    process.start();
  }

  @Override
  public void kill() throws IOException, InterruptedException {
    process.kill();
  }

  @Override
  public void freeze() throws IOException {
    process.freeze();
  }

  @Override
  public void thaw() throws IOException {
    process.thaw();
  }
}
