package io.github.multipaxos.testkit.disk;

import io.github.multipaxos.Codec;
import io.github.multipaxos.DiskState;
import io.github.multipaxos.Snapshot;
import io.github.multipaxos.StateMachine;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Objects;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** The application's code under test. */
record Subject<M extends StateMachine<C, R>, C, R>(
    DiskStateCheck.Factory<M> factory,
    Function<? super M, ? extends DiskState> store,
    Codec<C> codec,
    Function<? super M, ?> digest) {

  /** A state machine with its store, from one call of the factory. */
  record Instance<C, R>(StateMachine<C, R> machine, DiskState store, Supplier<?> query)
      implements AutoCloseable {

    @Nullable Object digest() {
      return query.get();
    }

    /** Returns whether the node may keep this store at a start. */
    @SuppressWarnings("ReferenceEquality")
    boolean holdsWholeState() {
      return !isWrapped() && machine.snapshot() == Snapshot.NONE;
    }

    @SuppressWarnings("ReferenceEquality")
    boolean isWrapped() {
      return machine.innermost() != machine;
    }

    @Override
    @SuppressWarnings("ReferenceEquality")
    public void close() {
      try {
        close(machine);
      } finally {
        if (store != machine) {
          close(store);
        }
      }
    }

    private static void close(Object part) {
      try {
        if (part instanceof AutoCloseable closeable) {
          closeable.close();
        }
      } catch (Exception e) {
        throw new Defect(
            "close() throws " + e,
            "the store cannot be closed in the middle of a slot, or before it was restored",
            e);
      }
    }
  }

  Instance<C, R> create(Path directory) throws IOException {
    M machine = Objects.requireNonNull(factory.create(directory), "the factory returned null");
    return new Instance<>(
        machine,
        Objects.requireNonNull(store.apply(machine), "the state machine's store is null"),
        () -> digest.apply(machine));
  }
}
