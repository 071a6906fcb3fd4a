package io.github.multipaxos.benchmarks.bank;

import io.github.multipaxos.testkit.process.FailedRunException;
import io.github.multipaxos.testkit.process.Line;
import io.github.multipaxos.testkit.process.ReplicaProcess;
import io.github.multipaxos.testkit.process.Site;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import org.jspecify.annotations.Nullable;

/** A {@link BankProcess}, with the requests that set it up after each start. */
public final class Jvm implements Server {

  private final Site site;
  private final String name;
  private final List<Line> setup;
  private @Nullable ReplicaProcess process;

  Jvm(Site site, String name, List<Line> setup) {
    this.site = site;
    this.name = name;
    this.setup = List.copyOf(setup);
  }

  @Override
  public void start() throws IOException, InterruptedException, FailedRunException {
    process = site.start(name, BankProcess.class, site.directory());
    process.awaitReady();
    for (Line request : setup) {
      call(request);
    }
  }

  /** Starts several side by side. */
  static void startAll(List<Jvm> all) throws InterruptedException, FailedRunException {
    ExecutorService threads = Executors.newCachedThreadPool();
    try {
      List<Future<?>> starts = new ArrayList<>();
      for (Jvm each : all) {
        starts.add(
            threads.submit(
                () -> {
                  each.start();
                  return each;
                }));
      }
      for (Future<?> start : starts) {
        start.get();
      }
    } catch (ExecutionException e) {
      throw new FailedRunException(
          String.valueOf(Objects.requireNonNullElse(e.getCause(), e).getMessage()));
    } finally {
      threads.shutdown();
    }
  }

  private ReplicaProcess process() {
    return Objects.requireNonNull(process, "not started");
  }

  Line call(Line request) throws InterruptedException, FailedRunException {
    return process().call(request, "ok");
  }

  boolean ask(Line request) throws InterruptedException, FailedRunException {
    return Boolean.parseBoolean(call(request).text("is"));
  }

  @Override
  public void kill() {
    process().kill();
  }

  @Override
  public void freeze() throws IOException {
    process().suspend();
  }

  @Override
  public void thaw() throws IOException {
    process().resume();
  }
}
