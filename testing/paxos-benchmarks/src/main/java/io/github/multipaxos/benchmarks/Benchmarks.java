package io.github.multipaxos.benchmarks;

import io.github.multipaxos.benchmarks.child.ReplicaCommand;
import io.github.multipaxos.benchmarks.commit.CommitCommand;
import io.github.multipaxos.benchmarks.failover.FailoverCommand;
import io.github.multipaxos.benchmarks.groups.GroupsCommand;
import io.github.multipaxos.benchmarks.line.Commands;
import io.github.multipaxos.benchmarks.locks.LocksCommand;
import io.github.multipaxos.benchmarks.overload.OverloadCommand;
import io.github.multipaxos.benchmarks.replicate.ReplicateCommand;
import io.github.multipaxos.benchmarks.service.ServiceCommand;
import io.github.multipaxos.benchmarks.state.StateCommand;
import io.github.multipaxos.benchmarks.tables.TablesCommand;
import io.github.multipaxos.benchmarks.zones.ZonesCommand;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/** The main class of the benchmarks. */
@Command(
    name = "benchmarks",
    subcommands = {
      ReplicateCommand.class,
      ServiceCommand.class,
      LocksCommand.class,
      CommitCommand.class,
      GroupsCommand.class,
      OverloadCommand.class,
      FailoverCommand.class,
      StateCommand.class,
      TablesCommand.class,
      ZonesCommand.class,
      ReplicaCommand.class
    },
    description =
        "Measures the throughput and latency of replicated commands, a service beside"
            + " PostgreSQL, the lock service, atomic commit,"
            + " many groups in one process, overload, failover, the comparison of large"
            + " states, tables, and members that are far apart.")
public final class Benchmarks implements Runnable {

  @CommandLine.Option(names = "--help", usageHelp = true, description = "Print this help and exit.")
  private boolean helpRequested;

  @Spec private CommandSpec spec = CommandSpec.create();

  private Benchmarks() {}

  /** Runs the command given on the command line. */
  public static void main(String[] args) {
    System.exit(commandLine().execute(args));
  }

  /** Returns the command line parser. Executing it runs a command and returns the exit code. */
  public static CommandLine commandLine() {
    return Commands.parserOf(new Benchmarks());
  }

  @Override
  public void run() {
    throw new ParameterException(
        spec.commandLine(),
        "missing command; use replicate, locks, commit, groups,"
            + " overload, failover, state, tables, service, zones or --help");
  }
}
