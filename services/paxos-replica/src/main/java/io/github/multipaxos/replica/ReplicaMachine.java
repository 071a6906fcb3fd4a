package io.github.multipaxos.replica;

import io.github.multipaxos.Moment;
import io.github.multipaxos.client.RefusedException;
import io.github.multipaxos.client.Service;
import io.github.multipaxos.codec.Converter;
import io.github.multipaxos.codec.cbor.Schema;
import io.github.multipaxos.failure.Overflows;
import io.github.multipaxos.logging.RareWarning;
import io.github.multipaxos.replica.capacity.ProcessHeap;
import io.github.multipaxos.replica.types.MachineAccess;
import io.github.multipaxos.replica.types.MachineBase;
import io.github.multipaxos.replica.types.MachineTypes;
import io.github.multipaxos.table.store.StoredBytes;
import io.github.multipaxos.watch.Feed;
import io.github.multipaxos.wrapper.MigrationName;
import java.util.List;
import java.util.function.BiConsumer;
import org.jspecify.annotations.Nullable;

/**
 * A state machine that a {@link Replica} runs. Extend {@link TableMachine}, or else {@link
 * RecordMachine}.
 *
 * @param <S> the type of the state
 * @param <C> the type of commands, and of the queries of clients
 * @param <R> the result type
 */
// A proxy of a subclass passes on to its target only the methods that are not final.
public abstract sealed class ReplicaMachine<S, C, R> extends MachineBase<S, C, R>
    permits RecordMachine, TableMachine {

  private final Feed<Object> feed = Feed.retaining(MachineTypes.FEED_BYTES, event -> sizeOf(event));
  private final transient RareWarning lostEvents = new RareWarning(Replica.class);
  private transient volatile @Nullable MachineTypes<S, C, R> types;
  private transient BiConsumer<String, Object> onEvent = (key, event) -> {};
  private final transient Access access = new Access();

  ReplicaMachine() {
    feed.driver().followPadding(ProcessHeap.OF_JVM::paddingOf);
  }

  /** Returns the state. Other threads use {@link Replica#read}. */
  protected abstract S state();

  /**
   * Publishes an event to the {@linkplain io.github.multipaxos.client.PaxosClient#watch watches}
   * whose prefix the key has. Call it only in {@code apply}, {@code onTime} or {@code
   * onSessionEnd}. A watch that falls behind by 16 MiB of heap gets a gap.
   *
   * @param event an instance of {@link #eventType}; its collections are copied
   */
  protected void publish(String key, Object event) {
    onEvent.accept(key, event);
    Object copy;
    try {
      copy = StoredBytes.copying(MachineTypes.FEED_BYTES, () -> types().state().detach(event));
    } catch (RuntimeException e) { // it must not interrupt apply(), which has changed the state
      if (this instanceof TableMachine) { // It undoes the call
        Overflows.passOn(e);
      }
      lostEvents.log("an event cannot be copied, so all watches get a gap; correct the event", e);
      feed.publishGap();
      return;
    }
    feed.publish(key, copy);
  }

  private int sizeOf(Object event) {
    byte[] bytes = types().encodeEvent(event);
    return bytes == null ? MachineTypes.FEED_BYTES + 1 : bytes.length;
  }

  /** Returns the type of {@linkplain #publish events}; by default {@code String}. */
  protected Class<?> eventType() {
    return String.class;
  }

  /** Returns converters for the classes that are no records; by default none. */
  protected List<Converter<?>> converters() {
    return List.of();
  }

  /**
   * Returns the name that keeps the members and clients of other applications out; by default
   * {@code default}. Unless a setting says otherwise it is the name of the cluster, so it cannot
   * change once there is data.
   */
  @Override
  public String name() {
    return "default";
  }

  /**
   * Answers the query of a client, and changes nothing. The default refuses all queries. A member
   * needs none: it has {@link Replica#read}.
   */
  @Override
  public R query(C query, Moment at) {
    throw new RefusedException(
        "the state machine answers no queries; override query() in " + getClass().getName());
  }

  /**
   * Returns what a remote client needs: {@code RemoteClient.builder(new Stock().service())}.
   *
   * @throws IllegalArgumentException if one of the types is not supported
   */
  @Override
  public Service<C, R, Object> service() {
    return types().service();
  }

  /**
   * Returns the {@linkplain #service() service} with the type of its events.
   *
   * @throws IllegalArgumentException if the events have another {@linkplain #eventType type}
   */
  @Override
  @SuppressWarnings("unchecked") // the class is checked
  public <E> Service<C, R, E> service(Class<E> events) {
    if (!events.isAssignableFrom(eventType())) {
      throw new IllegalArgumentException(
          "the events are of "
              + eventType().getName()
              + ", not of "
              + events.getName()
              + "; override eventType(), or pass that class");
    }
    return (Service<C, R, E>) service();
  }

  @Override
  public Feed<Object> feed() {
    return feed;
  }

  final MachineTypes<S, C, R> types() {
    MachineTypes<S, C, R> known = types;
    if (known == null) {
      known = MachineTypes.of(this);
      types = known;
    }
    return known;
  }

  /**
   * Is for the library.
   *
   * @hidden
   */
  @Override
  @SuppressWarnings("InvalidBlockTag") // Javadoc allows @hidden on a method.
  protected MachineAccess<S, C, R> libraryAccess() {
    return access;
  }

  private final class Access implements MachineAccess<S, C, R> {
    @Override
    public MachineBase<S, C, R> machine() {
      return ReplicaMachine.this;
    }

    @Override
    public MachineTypes<S, C, R> types() {
      return ReplicaMachine.this.types();
    }

    @Override
    public boolean hasTables() {
      return machine() instanceof TableMachine;
    }

    @Override
    public List<Converter<?>> converters() {
      return ReplicaMachine.this.converters();
    }

    @Override
    public Class<?> eventType() {
      return ReplicaMachine.this.eventType();
    }

    @Override
    public S state() {
      return ReplicaMachine.this.state();
    }

    @Override
    public void setState(S state) {
      ((RecordMachine<S, C, R>) machine()).setState(state);
    }

    @Override
    public void observe(MachineTypes<S, C, R> known, BiConsumer<String, Object> events) {
      types = known;
      onEvent = events;
    }

    @Override
    public List<String> outboxNames(Schema<S> schema) {
      return ((TableMachine<S, C, R>) machine()).outboxNames(schema);
    }

    @Override
    public List<MigrationName> migrationNames(Schema<S> schema) {
      return ((TableMachine<S, C, R>) machine()).migrationNames(schema);
    }
  }
}
