package io.github.multipaxos.table.store;

import io.github.multipaxos.codec.cbor.Schema;
import io.github.multipaxos.files.FileTrees;
import io.github.multipaxos.table.tree.TreeStore;
import java.io.IOException;
import java.nio.file.Path;

/** Puts the stores of these tests on disk when {@code paxos-tables-rocksdb} runs them again. */
public final class Stores {
  private Stores() {}

  public static <S> Store<S> of(Schema<S> schema) {
    return place(new Store<>(schema));
  }

  /** The batches are so small that most reads meet both changes and stored rows. */
  public static <S> Store<S> place(Store<S> store) {
    if (!store.backing().isOnDisk() && store.digest() == 0) {
      store.backing().moveToTemporaryFiles(150);
    }
    if (store.backing().isOnDisk()) {
      Runtime.getRuntime().addShutdownHook(new Thread(store.backing()::close));
    }
    return store;
  }

  public static void place(Store<?> store, TreeStore.Factory factory, Path directory)
      throws IOException {
    store.backing().open(factory, directory, 0, 0, () -> FileTrees.delete(directory));
  }

  /** Moves empty tables to a store that has no files. */
  public static void place(Store<?> store, TreeStore trees) throws IOException {
    store
        .backing()
        .open((directory, memory, batch, failures) -> trees, Path.of(""), 0, 0, () -> {});
  }

  /** Does what a store on disk does when a query cannot read its files. */
  public static void failARead(Store<?> store) throws ReflectiveOperationException {
    var field = Store.class.getDeclaredField("access");
    field.setAccessible(true);
    var _ = ((Access) field.get(store)).fail("a file cannot be read", null);
  }
}
