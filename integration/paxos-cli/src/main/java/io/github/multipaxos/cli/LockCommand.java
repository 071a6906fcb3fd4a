package io.github.multipaxos.cli;

import io.github.multipaxos.cli.file.FileCommands.Failure;
import io.github.multipaxos.client.ClientOptions;
import io.github.multipaxos.coordination.Coordination;
import io.github.multipaxos.coordination.DistributedSemaphore;
import io.github.multipaxos.coordination.LockInfo;
import io.github.multipaxos.coordination.Permit;
import io.github.multipaxos.operations.jvm.Signals;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** The subcommand that runs a command while it holds a lock. */
@Command(
    name = "lock",
    mixinStandardHelpOptions = true,
    sortOptions = false,
    customSynopsis = "paxos lock NAME [OPTIONS] -- COMMAND [ARGUMENT...]",
    description = {
      "Runs a command while it holds a lock of coordination servers.",
      "",
      "The command gets the fencing token in PAXOS_LOCK_TOKEN. If the lock may be lost, the command"
          + " and its descendants get SIGTERM, then SIGKILL. That cannot help while this process is"
          + " frozen: only a resource that checks the token is safe. Signals are passed on to the command.",
      ""
    },
    footer = {
      "",
      "Examples:",
      "  paxos lock billing --servers a:7101,b:7101 --ttl 4s -- ./nightly.sh",
      "  paxos lock billing --wait 0 -- ./nightly.sh   only if nobody else runs it",
      "  paxos lock exports --permits 4 -- ./export    at most four at a time",
      "",
      "The command inherits the standard streams, no other file descriptor, and the whole"
          + " environment, including PAXOS_PASSWORD. It also gets PAXOS_LOCK_NAME and"
          + " PAXOS_SERVERS. In a container, add an init process, because orphaned processes are"
          + " not reaped.",
      "",
      "TERM, INT, HUP, QUIT, USR1, USR2, ALRM and WINCH are passed on to the command, but"
          + " not to its descendants. QUIT is passed on only on Linux."
          + " If the command ends after one of the first four, or with a"
          + " code from 129 to 192, its descendants get SIGTERM, and the lock is held until they"
          + " have ended. After any other end, processes that the command has left in the"
          + " background keep running without the lock.",
      "",
      "After Ctrl-Z, all these processes are suspended, and the lock expires. After"
          + " SIGKILL, a watchdog kills the command and its descendants. Descendants are looked"
          + " for twice a second. One that detaches itself sooner is found only on Linux, by the"
          + " variable MULTIPAXOS_JOBS."
    },
    exitCodeListHeading = "%nExit codes: that of the command, or%n",
    exitCodeList = {
      "64:wrong arguments",
      "69:no server with a quorum answers; the command did not run",
      "73:somebody else still holds the lock after --wait",
      "74:the lock is revoked or may be lost, and the command was ended",
      "75:a limit of the servers is reached",
      "77:the password or the certificate is refused",
      "126:the command cannot be executed",
      "127:the command does not exist"
    })
final class LockCommand extends ServiceCommand {

  @Parameters(index = "0", paramLabel = "NAME", description = "The name of the lock.")
  private String name = "";

  @Parameters(
      index = "1..*",
      arity = "1..*",
      paramLabel = "COMMAND",
      description = "The program and its arguments, after --.")
  private List<String> command = new ArrayList<>();

  @Option(
      names = "--wait",
      paramLabel = "TIME",
      converter = Time.class,
      description =
          "How long to wait for the servers and the lock; 0 asks once. Default: for ever, if"
              + " the servers answer within --timeout at first.")
  private @Nullable Duration patience;

  @Option(
      names = "--permits",
      defaultValue = "1",
      paramLabel = "COUNT",
      description = "How many may hold it at once; the same for all. Default: ${DEFAULT-VALUE}.")
  private int permits;

  @Option(
      names = "--owner",
      paramLabel = "TEXT",
      description = "What others see as the holder. Default: PID@HOST.")
  private @Nullable String owner;

  @Mixin private final HolderOptions holder = new HolderOptions();

  @Override
  ClientOptions session(ClientOptions options) {
    return holder.session(options);
  }

  /** Closing the session, which the caller does, releases the lock. */
  @Override
  int run(Coordination cluster, Termination termination) throws Failure {
    requireAfterDashes(command);
    DistributedSemaphore lock = cluster.semaphore(name, permits).withLockDelay(holder.lockDelay());
    Permit permit = acquire(cluster, owner == null ? lock : lock.withOwner(owner), termination);
    OptionalInt exitCode =
        holder
            .job(name, command, this, termination)
            .afterStart(Signals::discardThreadDumps)
            .run(permit, permit.suspended());
    if (exitCode.isEmpty()) {
      throw new Failure(
          LOST,
          "the lock '"
              + name
              + "' may be lost, because it was revoked or its session was not renewed in time; the"
              + " command was ended. Unless it was revoked, check the servers and this machine, or raise --ttl");
    }
    return exitCode.getAsInt();
  }

  /** Asks without waiting first, so that a short --wait is not used up by connecting. */
  private Permit acquire(Coordination cluster, DistributedSemaphore lock, Termination termination)
      throws Failure {
    long began = System.nanoTime();
    Supplier<Duration> left =
        () ->
            Objects.requireNonNullElse(patience, Servers.FOREVER)
                .minusNanos(System.nanoTime() - began);
    // Without --wait, a wrong address must not hang a script.
    Duration toConnect = patience == null ? Duration.ZERO : patience;
    servers.insist(() -> cluster.isHeld(0), toConnect, termination, this::say);
    Optional<Permit> permit = ask(lock, Duration.ZERO, termination);
    while (permit.isEmpty()) {
      String holders =
          holders(servers.insist(() -> cluster.locks(name), left.get(), termination, this::say));
      Duration rest = left.get();
      if (rest.toMillis() <= 0) {
        throw new Failure(CONFLICT, holders + "; the command did not run");
      }
      say(holders + "; waiting");
      permit = ask(lock, rest, termination);
      permit.ifPresent(it -> say("got the lock '" + name + "' with token " + it.token()));
    }
    return permit.get();
  }

  /** A waiter whose session has ended, or whose servers are away, loses only its place. */
  private Optional<Permit> ask(DistributedSemaphore lock, Duration wait, Termination termination)
      throws Failure {
    try {
      return servers.await(lock.acquire(wait), termination);
    } catch (Failure e) {
      boolean mayWait = patience == null || !patience.isZero();
      if (!mayWait || !(Servers.isOutage(e) || e.exitCode() == Endpoint.UNKNOWN)) {
        throw e;
      }
      say(
          "lost the place in the queue: "
              + Objects.requireNonNullElse(e.getCause(), e).getMessage());
      servers.pause(termination);
      return Optional.empty();
    }
  }

  private String holders(List<LockInfo> locks) {
    for (LockInfo lock : locks) {
      if (lock.name().equals(name)) {
        List<String> owners = lock.holders().stream().limit(3).map(LockCommand::describe).toList();
        int more = lock.holders().size() - owners.size();
        return "the lock '"
            + name
            + "' is held by "
            + String.join(", ", owners)
            + (more == 0 ? "" : " and " + more + " more");
      }
    }
    return "the lock '" + name + "' was not free a moment ago";
  }

  private static String describe(LockInfo.Claimant holder) {
    return holder.owner()
        + holder
            .closedUntil()
            .map(it -> " (expired; its lock delay ends at " + LocksCommand.time(it) + ")")
            .orElse(" since " + LocksCommand.time(holder.since()));
  }
}
