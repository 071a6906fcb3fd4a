package io.github.multipaxos.codec.cbor;

import io.github.multipaxos.Snapshot;
import io.github.multipaxos.StateMachine;
import io.github.multipaxos.codec.CborSnapshots;
import io.github.multipaxos.codec.Converter;
import io.github.multipaxos.node.state.SnapshotContext;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.lang.reflect.Type;
import java.nio.ByteBuffer;
import java.security.DigestOutputStream;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.Collections;
import java.util.Set;
import java.util.TreeSet;

/** The {@link CborSnapshots} of one type of state. */
public final class CborCaptures<T> implements CborSnapshots<T> {

  private final Class<?> type;
  private final StoredType stored;
  private final Set<String> names;

  CborCaptures(Type type, Converter<?>[] converters) {
    this(Declared.erased(type), TypeResolver.state(type, converters), TypeNames.Subject.STATE);
  }

  CborCaptures(Class<?> type, StoredType stored, TypeNames.Subject subject) {
    this(type, stored, TypeNames.of(stored, subject));
  }

  private CborCaptures(Class<?> type, StoredType stored, Set<String> names) {
    this.type = type;
    this.stored = stored;
    this.names = names;
  }

  /** Returns an instance that tells the node further names. */
  CborCaptures<T> with(Set<String> further) {
    Set<String> all = new TreeSet<>(names);
    all.addAll(further);
    return new CborCaptures<>(type, stored, Collections.unmodifiableSet(all));
  }

  public static <T> CborCaptures<T> of(Class<T> type, Converter<?>... converters) {
    return new CborCaptures<>(type, converters);
  }

  @Override
  public Snapshot capture(T state) {
    return capture(state, ValuePath.Order.CANONICAL, /* isReadBack= */ false);
  }

  /**
   * Captures a state.
   *
   * @param isReadBack whether writing the snapshot fails unless a restore gives the same content
   */
  Snapshot capture(T state, ValuePath.Order order, boolean isReadBack) {
    SnapshotContext context = SnapshotContext.current();
    // A node that asks about uses needs the answer now, and for every element.
    boolean isSharing = context == null || context.uses() == null;
    ValuePath path = path("write a snapshot of").inOrder(order).sharing(isSharing);
    Object captured = stored.capture(state, path.checkingAccessors(true));
    path.requireUnmasked();
    return out -> {
      ValuePath writing = statePath("write a snapshot of").checkingAccessors(true);
      CborWriter writer = new CborWriter(writing.inOrder(order).sharing(isSharing), out);
      try {
        stored.write(captured, writer);
        writing.requireUnmasked();
        writer.flush();
      } catch (UncheckedIOException e) {
        throw e.getCause();
      }
      if (isReadBack) { // what it returns is only warned of
        var _ = new StateSample(this, captured, path).readBack();
      }
    };
  }

  StoredType stored() {
    return stored;
  }

  private ValuePath path(String action) {
    SnapshotContext context = SnapshotContext.current();
    if (context != null) {
      context.onPart(names);
    }
    return statePath(action).within(context);
  }

  ValuePath statePath(String action) {
    return new ValuePath(action, type).forState();
  }

  @Override
  public long digest(T value) {
    Object captured = stored.capture(value, statePath("hash").sharing(true));
    return hash(captured, ValuePath.Order.CANONICAL, /* isSharing= */ true);
  }

  StateSample sample(Object value) {
    ValuePath path = statePath("hash").sharing(true).checkingAccessors(true);
    return new StateSample(this, stored.capture(value, path), path);
  }

  long hash(Object captured, ValuePath.Order order, boolean isSharing) {
    ValuePath path = statePath("hash").forDigest().inOrder(order).sharing(isSharing);
    MessageDigest sha;
    try {
      sha = MessageDigest.getInstance("SHA-256");
    } catch (NoSuchAlgorithmException e) {
      throw new IllegalStateException("every JDK has SHA-256", e);
    }
    CborWriter writer =
        new CborWriter(path, new DigestOutputStream(OutputStream.nullOutputStream(), sha));
    stored.write(captured, writer);
    writer.flush();
    long hash = ByteBuffer.wrap(sha.digest()).getLong();
    return hash == StateMachine.NO_DIGEST ? 0 : hash;
  }

  @Override
  @SuppressWarnings("unchecked") // the stored form is that of T
  public T restore(InputStream in) throws IOException {
    CborReader reader = new CborReader(in, path("restore"));
    try {
      return (T) stored.read(reader);
    } catch (UncheckedIOException e) {
      throw e.getCause();
    } catch (IllegalArgumentException e) {
      throw new IOException(e.getMessage(), e);
    }
  }
}
