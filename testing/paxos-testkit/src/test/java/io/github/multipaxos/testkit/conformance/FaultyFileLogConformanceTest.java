package io.github.multipaxos.testkit.conformance;

import io.github.multipaxos.log.file.StorageDirectory;
import io.github.multipaxos.log.file.StorageFile;
import io.github.multipaxos.log.memory.SimulatedDirectory;
import io.github.multipaxos.log.memory.SimulatedLog;
import io.github.multipaxos.spi.DurableLog;
import io.github.multipaxos.testkit.simulation.RandomSource;
import java.io.Closeable;
import java.io.IOException;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.security.SecureRandom;
import java.util.Optional;
import org.junit.jupiter.api.Tag;

/**
 * The file log keeps every promise of its interface on a disk that hangs, fails and loses power.
 */
@Tag("full")
class FaultyFileLogConformanceTest implements DurableLogConformance, SnapshotStoreConformance {

  private static final SecureRandom RANDOM = new SecureRandom();

  @Override
  public LogStorage newStorage() {
    return new Faulty(new SimulatedDirectory("/faulty", new RandomSource(1)::nextLong));
  }

  /** Makes the simulator's directory thread-safe, and lets its syncs hang or fail. */
  private static final class Faulty implements LogStorage, StorageFaults {

    private final SimulatedDirectory directory;
    private boolean isStalled;
    private boolean failsNextSync;

    Faulty(SimulatedDirectory directory) {
      this.directory = directory;
    }

    private <T> T guarded(Class<T> type, T target) {
      InvocationHandler handler =
          (proxy, method, arguments) ->
              method.isDefault() // writeDurably: a write, then a sync that can hang
                  ? InvocationHandler.invokeDefault(proxy, method, arguments)
                  : call(target, method, arguments);
      return type.cast(
          Proxy.newProxyInstance(getClass().getClassLoader(), new Class<?>[] {type}, handler));
    }

    private synchronized Object call(Object target, Method method, Object[] arguments)
        throws Throwable {
      if (method.getName().equals("force")) {
        beforeSync();
      }
      try {
        Object result = method.invoke(target, arguments);
        if (result instanceof StorageFile file) {
          return guarded(StorageFile.class, file);
        }
        return result instanceof Closeable lock ? guarded(Closeable.class, lock) : result;
      } catch (InvocationTargetException e) {
        throw e.getCause();
      }
    }

    private void beforeSync() throws IOException, InterruptedException {
      while (isStalled) {
        wait();
      }
      if (failsNextSync) {
        failsNextSync = false;
        throw new IOException("the sync fails on purpose");
      }
    }

    @Override
    public DurableLog newLog() {
      return SimulatedLog.in(
          guarded(StorageDirectory.class, directory),
          FileLogConformanceTest.OPTIONS,
          new PooledThreads(),
          RANDOM::nextLong);
    }

    @Override
    public synchronized LogStorage afterKill() {
      return new Faulty(directory.afterKill());
    }

    @Override
    public synchronized LogStorage afterPowerCut() {
      return new Faulty(directory.afterCrash(SimulatedDirectory.NOTHING));
    }

    @Override
    public Optional<StorageFaults> faults() {
      return Optional.of(this);
    }

    @Override
    public synchronized void stallSyncs() {
      isStalled = true;
    }

    @Override
    public synchronized void resumeSyncs() {
      isStalled = false;
      notifyAll();
    }

    @Override
    public synchronized void failNextSync() {
      failsNextSync = true;
    }
  }
}
