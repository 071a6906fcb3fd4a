package io.github.multipaxos.client.member;

import io.github.multipaxos.Codec;
import io.github.multipaxos.client.logic.MeanSize;
import io.github.multipaxos.model.Bytes;
import io.github.multipaxos.session.SessionId;
import io.github.multipaxos.session.SessionLimits;
import io.github.multipaxos.wrapper.AnswerSchema;
import io.github.multipaxos.wrapper.BoundedCodec;
import java.nio.ByteBuffer;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BiConsumer;
import java.util.function.Function;
import java.util.function.IntConsumer;
import org.jspecify.annotations.Nullable;

/**
 * Counts the commands that sessions have in a member, and says how many each may have. Those that
 * use more than their own window share one budget, which is the smaller, the larger recent commands
 * and results are. The state machine cannot decide this, because the size of a stored result may
 * differ between releases. Thread-safe.
 */
final class WindowOffer {

  /** The default limits keep so many results of the largest size that they store. */
  static final int MAX_COMMANDS = 500;

  /** A lower limit is taken as the wish for few commands in flight. */
  private static final int MIN_GRANTED = 16;

  private final SessionLimits limits;
  private final int resultBytes;
  private final MeanSize commands = new MeanSize();
  private final MeanSize results = new MeanSize();
  private final Map<SessionId, InNode> inNode = new ConcurrentHashMap<>();
  private final AtomicInteger wideSessions = new AtomicInteger();

  /** Spares a run of commands the lookup. */
  private volatile @Nullable InNode latest;

  WindowOffer(SessionLimits limits) {
    this.limits = limits;
    this.resultBytes = (int) Math.min(MeanSize.WINDOW_BYTES, limits.maxCachedBytes() / 16);
  }

  <C> Codec<C> measuringCommands(Codec<C> codec) {
    return new Measuring<>(codec, commands::add, AnswerSchema.NONE);
  }

  /** Measures a command that passes no codec. */
  void onEncoded(Bytes command) {
    commands.add(command.size());
  }

  /** Returns the codec for the sessions, which also tells them all that clients read. */
  <R> Codec<R> measuringResults(Codec<R> codec, AnswerSchema answers) {
    return new Measuring<>(codec.withNulls(), results::add, answers);
  }

  /** Returns how many commands a session may have in flight; 0 if none may be wide. */
  int window(int maxCommands) {
    if (limits.maxInFlightCommands() < MIN_GRANTED) {
      return 0;
    }
    int fitting = Math.min(commands.fitting(MeanSize.WINDOW_BYTES), results.fitting(resultBytes));
    int share = Math.min(fitting, maxCommands) / Math.max(1, wideSessions.get());
    return Math.min(share, limits.maxWideCommands());
  }

  /** Counts a command, and returns what is to be told of its outcome. */
  BiConsumer<Object, Throwable> onProposed(SessionId session) {
    InNode known = latest;
    while (known == null || !known.session.equals(session) || !known.tryAdd()) {
      known =
          inNode.compute(session, (id, old) -> old == null || old.isOver() ? new InNode(id) : old);
      latest = known;
    }
    return known;
  }

  /** The commands of one session, until a moment at which it has none. */
  private final class InNode implements BiConsumer<Object, Throwable> {
    private static final int OVER = Integer.MIN_VALUE;

    final SessionId session;
    private final AtomicInteger count = new AtomicInteger();

    InNode(SessionId session) {
      this.session = session;
    }

    boolean isOver() {
      return count.get() < 0;
    }

    boolean tryAdd() {
      int now = count.incrementAndGet();
      if (now == limits.maxInFlightCommands() + 1) {
        wideSessions.incrementAndGet();
      }
      return now > 0;
    }

    @Override
    public void accept(Object response, Throwable failure) {
      int left = count.decrementAndGet();
      if (left == limits.maxInFlightCommands()) {
        wideSessions.decrementAndGet();
      } else if (left == 0 && count.compareAndSet(0, OVER)) {
        inNode.remove(session, this);
      }
    }
  }

  boolean hasCommands(SessionId session) {
    return inNode.containsKey(session);
  }

  private record Measuring<T>(Codec<T> codec, IntConsumer sizes, AnswerSchema answers)
      implements BoundedCodec<T>, AnswerSchema.Owner {

    @Override
    public byte @Nullable [] encodeWithin(T value, int maxBytes) {
      byte[] bytes = BoundedCodec.tryEncode(codec, value, maxBytes);
      sizes.accept(bytes == null ? maxBytes : bytes.length);
      return bytes;
    }

    @Override
    public byte[] encode(T value) {
      byte[] bytes = codec.encode(value);
      if (bytes != null) { // the caller names that mistake of a codec
        sizes.accept(bytes.length);
      }
      return bytes;
    }

    @Override
    public T decode(ByteBuffer bytes) {
      return codec.decode(bytes);
    }

    @Override
    public T decodeWhole(ByteBuffer bytes) {
      return BoundedCodec.decodeStored(codec, bytes);
    }

    @Override
    public String describe(T value) {
      return codec.describe(value);
    }

    @Override
    public Set<String> names() {
      return codec.names();
    }

    @Override
    public Function<ByteBuffer, Optional<String>> checkAgainst(Set<String> names) {
      return codec.checkAgainst(names);
    }
  }
}
