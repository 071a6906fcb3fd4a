package io.github.multipaxos.rocksdb.run;

import io.github.multipaxos.PaxosConfig;
import io.github.multipaxos.testkit.process.Site;
import io.github.multipaxos.transport.netty.Loopback;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/** Kills and restarts members under load, and checks that each increment counts once. */
@Command(
    name = "demo",
    description =
        "Runs three members in processes of their own, increments a counter, takes snapshots, and"
            + " kills and restarts members. Fails if the count is wrong.")
final class Demo implements Callable<Integer> {
  @SuppressWarnings("NullAway.Init") // picocli sets it
  @Spec
  CommandSpec spec;

  @Option(
      names = "--size",
      defaultValue = "300m",
      converter = Main.Size.class,
      description = "The state of each member. Default: ${DEFAULT-VALUE}.")
  long size;

  @Option(
      names = "--directory",
      description = "Where the temporary files go. Default: ${DEFAULT-VALUE}.")
  Path directory = Path.of(System.getProperty("java.io.tmpdir"));

  @Override
  public Integer call() throws IOException, InterruptedException {
    Main.requireSpace(directory, 3 * (2 * size + (256 << 20)));
    var setup = new MemberProcess.Setup(PaxosConfig.defaults().transferBytesPerSecond(), false);
    try (Site site = Site.in(directory)) {
      String addresses = Loopback.members(3).toString();
      List<MemberProcess> members =
          Stream.of(1, 2, 3).map(id -> new MemberProcess(site, id, addresses, setup)).toList();
      say("starting three members, each with RocksDB and a heap of 256 MiB");
      MemberProcess.launchAll(members);
      run(members);
    }
    return 0;
  }

  private void run(List<MemberProcess> members) throws IOException, InterruptedException {
    MemberProcess client = members.get(0);
    MemberProcess victim = members.get(2);
    say("writing %,d MiB of values", size >> 20);
    client.ask(Request.GENERATE, 0, MemberProcess.valuesIn(size));
    victim.ask(Request.READ);
    snapshot("the first snapshot", victim);

    say("member 1 increments a counter and writes values from now on");
    client.ask(Request.START_LOAD, MemberProcess.valuesIn(size));
    client.awaitIncrements(500);
    snapshot("the next snapshot", victim);

    client.awaitIncrements(500);
    victim.kill();
    say("member 3 is killed, and loses what RocksDB had in memory");
    client.awaitIncrements(500);
    restart(victim);

    victim.stop();
    say("member 3 is stopped cleanly");
    restart(victim);

    MemberProcess.Tally tally = client.stopLoad();
    say(
        "%,d increments have succeeded, and %,d commands failed",
        tally.increments(), tally.failures());
    members.forEach(MemberProcess::kill);
    say("all three are killed, and started again");
    MemberProcess.launchAll(members);
    check(members, tally);
  }

  private void snapshot(String which, MemberProcess member)
      throws IOException, InterruptedException {
    MemberProcess.SnapshotCost cost = member.snapshot();
    say(
        "%s of member %d takes %,d ms, and has %,.1f MiB of new files",
        which, member.id(), cost.nanos() / 1_000_000, cost.newBytes() / (double) (1 << 20));
  }

  private void restart(MemberProcess member) throws IOException, InterruptedException {
    MemberProcess.Start start = member.start();
    say(
        "member %d has started after %,d ms, with its JVM, and has caught up after %,d ms",
        member.id(), start.startedNanos() / 1_000_000, start.readyNanos() / 1_000_000);
  }

  private void check(List<MemberProcess> members, MemberProcess.Tally tally)
      throws IOException, InterruptedException {
    MemberProcess.State first = members.get(0).read();
    for (MemberProcess member : members) {
      MemberProcess.State state = member.read();
      say(
          "member %d counts %,d, with the digest %016x",
          member.id(), state.count(), state.digest());
      if (!state.equals(first) || !tally.allows(state.count())) {
        throw new IOException("member " + member.id() + " has the wrong state; please report this");
      }
    }
    say("every increment has counted once");
  }

  @SuppressWarnings("AnnotateFormatMethod") // the annotation is not on the class path
  private void say(String format, Object... arguments) {
    spec.commandLine().getOut().println(String.format(format, arguments));
  }
}
