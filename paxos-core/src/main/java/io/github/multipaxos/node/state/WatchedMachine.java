package io.github.multipaxos.node.state;

import io.github.multipaxos.Snapshot;
import io.github.multipaxos.StateMachine;
import io.github.multipaxos.node.base.Activity;
import io.github.multipaxos.node.base.UserCode;
import io.github.multipaxos.wrapper.Wrapper;
import java.io.FilterOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Reports each call of the application's state machine to {@link UserCode}.
 *
 * @param <C> the command type
 * @param <R> the result type
 */
public final class WatchedMachine<C, R> {

  private final StateMachine<C, R> machine;
  private final UserCode userCode;

  public WatchedMachine(StateMachine<C, R> machine, UserCode userCode) {
    this.machine = machine;
    this.userCode = userCode;
  }

  private @Nullable ClassLoader enter() {
    userCode.stateMachine().begin();
    return UserCode.contextClassLoader();
  }

  private void leave(@Nullable ClassLoader before) {
    userCode.stateMachine().end();
    userCode.clean(before);
  }

  /** Reports that a command begins, and returns the argument for {@link #endCommand}. */
  public @Nullable ClassLoader beginCommand() {
    userCode.stateMachine().begin();
    return Thread.currentThread().getContextClassLoader();
  }

  public void endCommand(@Nullable ClassLoader before) {
    Thread thread = Thread.currentThread();
    userCode.stateMachine().end();
    if (thread.isInterrupted() || thread.getContextClassLoader() != before) {
      userCode.clean(before); // finding out whose thread this is costs more than the check
    }
  }

  long digest() {
    return watched(machine::digest);
  }

  /** Makes a call that leads into the state machine. */
  public <T> T watched(Supplier<T> call) {
    @Nullable ClassLoader before = enter();
    try {
      return call.get();
    } finally {
      leave(before);
    }
  }

  int newestCommandVersion() {
    return machine.newestCommandVersion();
  }

  /** Captures the state. The snapshot is written later, on another thread. */
  Snapshot snapshot() {
    @Nullable ClassLoader before = enter();
    try {
      Snapshot snapshot = machine.snapshot();
      if (snapshot == Snapshot.NONE) {
        return snapshot;
      }
      return out -> {
        @Nullable ClassLoader writer = UserCode.contextClassLoader();
        StreamFailure failure = new StreamFailure();
        userCode.snapshots().begin();
        try {
          snapshot.writeTo(new WatchedOutput(out, userCode.snapshots(), failure));
        } finally {
          userCode.snapshots().end();
          userCode.clean(writer);
          failure.rethrow(); // whatever the application has made of it
        }
      };
    } finally {
      leave(before);
    }
  }

  /**
   * Reports each write to the snapshot stream as progress, so that the watchdog does not consider
   * the snapshot stalled, and records a failure.
   */
  private static final class WatchedOutput extends FilterOutputStream {
    private final Activity writing;
    private final StreamFailure failure;

    WatchedOutput(OutputStream out, Activity writing, StreamFailure failure) {
      super(out);
      this.writing = writing;
      this.failure = failure;
    }

    @Override
    public void write(int value) throws IOException {
      failure.run(() -> out.write(value));
      writing.progress();
    }

    @Override
    public void write(byte[] bytes, int offset, int count) throws IOException {
      failure.run(() -> out.write(bytes, offset, count));
      writing.progress();
    }

    @Override
    public void flush() throws IOException {
      failure.run(out::flush);
    }

    @Override
    public void close() throws IOException {
      failure.run(out::close);
    }
  }

  void restore(InputStream in) throws IOException {
    @Nullable ClassLoader before = enter();
    try {
      machine.restore(in);
    } finally {
      leave(before);
    }
  }

  /** Clears the wrapper of the library that this machine is, and returns the machine inside. */
  WatchedMachine<?, ?> insideClearedWrapper() {
    return new WatchedMachine<>(Wrapper.clear(machine), userCode);
  }

  public StateMachine<?, ?> innermost() {
    return machine.innermost();
  }
}
