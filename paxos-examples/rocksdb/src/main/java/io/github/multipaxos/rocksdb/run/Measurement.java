package io.github.multipaxos.rocksdb.run;

import io.github.multipaxos.PaxosNode;
import io.github.multipaxos.Snapshot;
import io.github.multipaxos.testkit.process.Site;
import io.github.multipaxos.testkit.process.TemporaryDirectory;
import io.github.multipaxos.transport.netty.Loopback;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;

/** The benchmark at one size: a cluster of one member, which a second one replaces at the end. */
final class Measurement {
  private static final double MILLI = 1e6;
  private static final double SECOND = 1e9;
  private static final double MIB = 1 << 20;

  private final Site site;
  private final MemberProcess member;
  private final long size;
  private final long values;
  private final int repeats;
  private final int increments;
  private final MemberProcess.Setup setup;
  private final PrintWriter progress;
  private final long begin = System.nanoTime();
  private final Map<String, List<Double>> samples = new LinkedHashMap<>();
  private long count;

  Measurement(
      Site site,
      long size,
      int repeats,
      int increments,
      MemberProcess.Setup setup,
      PrintWriter progress) {
    this.site = site;
    this.member = new MemberProcess(site, 1, Loopback.members(1).toString(), setup);
    this.size = size;
    this.values = MemberProcess.valuesIn(size);
    this.repeats = repeats;
    this.increments = increments;
    this.setup = setup;
    this.progress = progress;
  }

  /** Returns the results by name. Of several samples, a result is the median and the maximum. */
  Map<String, String> run() throws IOException, InterruptedException {
    member.start();
    fill();
    snapshots();
    for (int i = 0; i < repeats; i++) {
      starts();
    }
    MemberProcess successor = replace();
    successor.stop();
    adopt(successor.database());
    Map<String, String> results = new LinkedHashMap<>();
    samples.forEach((name, all) -> results.put(name, summary(all)));
    return results;
  }

  private void fill() throws IOException, InterruptedException {
    long step = MemberProcess.valuesIn(512 << 20);
    for (long next = 0; next < values; next += step) {
      say("filling, " + 100 * next / values + " %");
      member.ask(Request.GENERATE, next, Math.min(values, next + step));
    }
    awaitCompaction();
    MemberProcess.SnapshotCost first = member.snapshot();
    awaitCompaction(); // the snapshot has flushed, which may start one
    note("state, MiB", member.tables().values().stream().mapToLong(it -> it).sum() / MIB);
    note("first snapshot, ms", first.nanos() / MILLI);
  }

  private void awaitCompaction() throws IOException, InterruptedException {
    say("waiting for compaction");
    for (Map<Path, Long> seen = Map.of(); !seen.equals(member.tables()); Thread.sleep(1000)) {
      seen = member.tables();
    }
  }

  private void snapshots() throws IOException, InterruptedException {
    member.ask(Request.START_LOAD, values);
    member.awaitIncrements(increments); // warms up
    for (int i = 0; i < repeats; i++) {
      member.ask(Request.PAUSE);
      member.awaitIncrements(increments);
      long without = member.ask(Request.PAUSE)[0];
      MemberProcess.SnapshotCost cost = member.snapshot();
      member.awaitIncrements(increments / 4); // the node deletes old files afterwards
      long around = member.ask(Request.PAUSE)[0];
      note("later snapshot, ms", cost.nanos() / MILLI);
      note("its new files, MiB", cost.newBytes() / MIB);
      note("longest pause around it, ms", around / MILLI);
      note("longest pause without one, ms", without / MILLI);
    }
    stopLoad();
  }

  /** Each start finds the same log since the newest snapshot, unless a stop has taken one. */
  private void starts() throws IOException, InterruptedException {
    member.ask(Request.SNAPSHOT);
    member.ask(Request.START_LOAD, values);
    member.awaitIncrements(increments);
    stopLoad();
    MemberProcess.State state = member.read();
    member.kill();
    start("after kill -9", state);
    long stopping = System.nanoTime();
    member.stop();
    note("clean stop, ms", (System.nanoTime() - stopping) / MILLI);
    start("after a clean stop", state);
    member.stop();
    TemporaryDirectory.remove(member.store());
    start("without the store", state);
  }

  private void start(String when, MemberProcess.State expected)
      throws IOException, InterruptedException {
    MemberProcess.Start start = member.start();
    note("start " + when + ", ms", start.startedNanos() / MILLI);
    note("start " + when + " with replay, ms", start.readyNanos() / MILLI);
    requireEqual("the state " + when, expected, member.read());
  }

  private MemberProcess replace() throws IOException, InterruptedException {
    String address = "127.0.0.1:" + Loopback.freePort();
    MemberProcess joiner = new MemberProcess(site, 2, address, setup);
    joiner.launch();
    member.ask(Request.START_LOAD, values);
    member.awaitIncrements(increments);
    member.ask(Request.PAUSE);
    long asked = System.nanoTime();
    member.ask(Request.ADMIT, joiner.id(), address);
    for (int polls = 1; member.ask(Request.IS_ADMITTED)[0] == 0; polls++) {
      if (polls % 100 == 0) {
        say("joining");
      }
      Thread.sleep(50);
    }
    joiner.ask(Request.READ);
    long joinNanos = System.nanoTime() - asked;
    note("a member joins, s", joinNanos / SECOND);
    note("it receives, MiB", joiner.ask(Request.RECEIVED)[0] / MIB);
    note("longest pause meanwhile, ms", member.ask(Request.PAUSE)[0] / MILLI);
    stopLoad();
    requireEqual("the state of the new member", member.read(), joiner.read());
    long removing = System.nanoTime();
    joiner.ask(Request.REMOVE, member.id());
    requireEqual("the count after the removal", count, joiner.read().count());
    note("a member is replaced, s", (joinNanos + System.nanoTime() - removing) / SECOND);
    member.kill();
    return joiner;
  }

  /** Times what {@code paxos adopt} does, with a database that has been closed. */
  private void adopt(Path database) throws IOException {
    say("adopting");
    long asked = System.nanoTime();
    PaxosNode.adopt(database, Snapshot.NONE, 1, site.directory().resolve("adopted.backup"));
    note("its database is adopted, s", (System.nanoTime() - asked) / SECOND);
  }

  private void stopLoad() throws IOException, InterruptedException {
    MemberProcess.Tally tally = member.stopLoad();
    count += tally.increments();
    requireEqual("the number of failed commands", 0L, tally.failures());
    requireEqual("the count", count, member.read().count());
  }

  private static <T> void requireEqual(String what, T expected, T found) throws IOException {
    if (!expected.equals(found)) {
      throw new IOException(what + " is " + found + ", not " + expected + "; please report this");
    }
  }

  private void note(String name, double value) {
    samples.computeIfAbsent(name, it -> new ArrayList<>()).add(value);
    say(name + ": " + text(value));
  }

  private static String summary(List<Double> all) {
    List<Double> sorted = all.stream().sorted().toList();
    String median = text(sorted.get(sorted.size() / 2));
    return all.size() == 1 ? median : median + " (" + text(sorted.get(all.size() - 1)) + ")";
  }

  private static String text(double value) {
    return String.format(Locale.ROOT, value < 100 ? "%.1f" : "%,.0f", value);
  }

  private void say(String what) {
    progress.printf(
        Locale.ROOT,
        "%,d MiB, %3.0f s: %s%n",
        size >> 20,
        (System.nanoTime() - begin) / SECOND,
        what);
  }
}
