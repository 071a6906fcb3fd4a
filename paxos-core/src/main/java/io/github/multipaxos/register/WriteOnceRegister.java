package io.github.multipaxos.register;

import io.github.multipaxos.Codec;
import io.github.multipaxos.Consistency;
import io.github.multipaxos.ErrorCodes;
import io.github.multipaxos.NodeDetails;
import io.github.multipaxos.NodeListener;
import io.github.multipaxos.PaxosConfig;
import io.github.multipaxos.PaxosException;
import io.github.multipaxos.PaxosNode;
import io.github.multipaxos.RejectedException;
import io.github.multipaxos.model.Bytes;
import io.github.multipaxos.model.Members;
import io.github.multipaxos.retry.Failures;
import io.github.multipaxos.retry.RetryTimer;
import io.github.multipaxos.spi.DurableLog;
import io.github.multipaxos.spi.Transport;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/**
 * A replicated map in which the first value of a key is final (consensus on one value per key).
 * {@link #decide} proposes a value for a key, and returns the key's final value: the first one that
 * was chosen for it. All callers on all nodes get the same value, however often they ask.
 * Thread-safe.
 *
 * <p>An instance is one member of a cluster: a {@link PaxosNode} with its own state machine. Its
 * futures complete on the same threads as those of {@code PaxosNode}, and the same restrictions on
 * callbacks apply.
 *
 * <p>If this node knows that a key is decided, it answers without network or disk I/O, because the
 * value is final. Deciding a new key costs one round of messages to a quorum and one disk sync.
 *
 * <p>Values cannot be changed or deleted, and the number of keys is not limited. Every key stays on
 * disk and in memory on every node, with its value and about 120 bytes of overhead: a million keys
 * of 20 bytes with values of 100 bytes take about 240 MB. If your application creates an unbounded
 * number of keys, use a {@code PaxosNode} with a state machine that can delete entries.
 *
 * <p>In a callback on a future of the node, never wait for the future of {@code decide}. Such a
 * wait blocks the node until the operation times out, and throws no {@code IllegalStateException}.
 *
 * @param <V> the type of the values
 */
public final class WriteOnceRegister<V> implements AutoCloseable {

  /** The maximum size of a key: 1 KiB in UTF-8. */
  public static final int KEY_BYTES_LIMIT = 1 << 10;

  /**
   * The maximum size of an encoded value: 64 KiB. Store larger data elsewhere, and put a reference
   * to it into the register.
   */
  public static final int VALUE_BYTES_LIMIT = 64 << 10;

  private final RegisterMachine machine;
  private final PaxosNode<Claim, Bytes> node;
  private final Codec<V> codec;
  private final PaxosConfig config;

  private WriteOnceRegister(
      RegisterMachine machine, PaxosNode<Claim, Bytes> node, Codec<V> codec, PaxosConfig config) {
    this.machine = machine;
    this.node = node;
    this.codec = codec;
    this.config = config;
  }

  /** Returns a builder for a register whose values are bytes. */
  public static Builder<Bytes> builder() {
    return builder(Codec.of(Bytes::toArray, WriteOnceRegister::bytes));
  }

  private static Bytes bytes(ByteBuffer buffer) {
    return Bytes.wrap(Codec.bytes().decode(buffer));
  }

  /**
   * Returns a builder for a register whose values are serialized by the given codec. The codec
   * encodes on the calling thread and decodes on any thread. If the codec throws, only the affected
   * {@code decide} or {@code read} call fails; the node keeps running.
   */
  public static <V> Builder<V> builder(Codec<V> codec) {
    return new Builder<>(codec);
  }

  /**
   * Proposes a value for a key with the default timeout, {@link PaxosConfig#operationTimeout()};
   * see {@link #decide(String, Object, Duration)}.
   */
  public CompletableFuture<V> decide(String key, V value) {
    return decide(key, value, config.operationTimeout());
  }

  /**
   * Proposes a value for a key, and returns the key's final value: the given value, or another
   * value that was chosen first. To find out whether the key has the proposed value, compare the
   * result with {@code value}.
   *
   * <p>If the outcome of an attempt is unknown, the register retries until the timeout, because
   * proposing the same value again is harmless. The future therefore fails only if the timeout has
   * passed, the value is too large, or the node accepts no commands, for instance because it is
   * closed or its disk is full. It fails with a {@link RejectedException} if this call certainly
   * did not set the value, and with an {@link io.github.multipaxos.OutcomeUnknownException} if it
   * may have set it or may still set it. In both cases it is safe to call this method again.
   *
   * @param key at least one character, at most {@link #KEY_BYTES_LIMIT} bytes in UTF-8
   * @param value at most {@link #VALUE_BYTES_LIMIT} bytes when encoded; encoded before this method
   *     returns
   * @param timeout how long to wait for the result
   * @throws IllegalArgumentException if the key is empty, too long or not valid Unicode
   */
  public CompletableFuture<V> decide(String key, V value, Duration timeout) {
    KeyEncoding.check(key);
    Claim claim;
    try {
      claim = new Claim(key, Bytes.wrap(Failures.encode(codec, value)));
    } catch (PaxosException e) {
      return CompletableFuture.failedFuture(e);
    }
    if (claim.value().size() > VALUE_BYTES_LIMIT) {
      return CompletableFuture.failedFuture(tooLarge(claim));
    }
    return ClaimPolicy.retry(
        left -> claim(claim, left), this::decode, timeout, config, RetryTimer.SYSTEM);
  }

  /** Returns the key's decided value if this node knows it; otherwise proposes the claim. */
  private CompletableFuture<Bytes> claim(Claim claim, Duration timeout) {
    Optional<Bytes> decided = machine.decided(claim.key());
    return decided.isPresent()
        ? node.read(Consistency.LOCAL, at -> decided.get(), timeout)
        : node.propose(claim, timeout);
  }

  private static RejectedException tooLarge(Claim claim) {
    return new RejectedException(
        ErrorCodes.TOO_LARGE,
        "value for key "
            + claim.key()
            + " has "
            + claim.value().size()
            + " bytes, the limit is "
            + VALUE_BYTES_LIMIT
            + "; store it elsewhere and write its name to the register");
  }

  /** Reads a key with the default timeout; see {@link #read(String, Duration)}. */
  public CompletableFuture<Optional<V>> read(String key) {
    return read(key, config.operationTimeout());
  }

  /**
   * Returns the value of a key, or empty if it is not decided. Linearizable: if a call on any node
   * returned a value for this key before the read began, the read returns the same value. The
   * future fails with a {@link RejectedException} if the node cannot complete a linearizable read
   * before the timeout.
   *
   * @param key as for {@link #decide(String, Object, Duration)}
   * @param timeout how long to wait for the result
   * @throws IllegalArgumentException if the key is empty, too long or not valid Unicode
   */
  public CompletableFuture<Optional<V>> read(String key, Duration timeout) {
    KeyEncoding.check(key);
    Consistency needed =
        machine.decided(key).isPresent() ? Consistency.LOCAL : Consistency.LINEARIZABLE;
    return node.read(needed, at -> machine.decided(key).map(this::decode), timeout);
  }

  private V decode(Bytes value) {
    return codec.decode(value.buffer());
  }

  /** Returns the current status of the node. Never blocks. */
  public NodeDetails details() {
    return node.details();
  }

  /** Closes the node; see {@link PaxosNode#close}. */
  @Override
  public void close() {
    node.close();
  }

  /**
   * Configures and starts a register. {@code self}, {@code members}, {@code log} and {@code
   * transport} are required.
   *
   * @param <V> the type of the values
   */
  public static final class Builder<V> {
    private final RegisterMachine machine = new RegisterMachine();
    private final PaxosNode.Builder<Claim, Bytes> node =
        PaxosNode.builder(machine, new ClaimCodec());
    private final Codec<V> codec;
    private PaxosConfig config = PaxosConfig.defaults();

    private Builder(Codec<V> codec) {
      this.codec = codec;
    }

    /** Sets the id of this node. Required; the id must be in the member list. */
    public Builder<V> self(int id) {
      node.self(id);
      return this;
    }

    /**
     * Sets the name of the cluster; the default is {@code default}. Nodes of different clusters do
     * not connect to each other.
     */
    public Builder<V> cluster(String name) {
      node.cluster(name);
      return this;
    }

    /**
     * Sets the members of the cluster, as {@code 1=host:port,2=host:port,…}. Required, and the same
     * on every node.
     */
    public Builder<V> members(String members) {
      node.members(members);
      return this;
    }

    /** Sets the members of the cluster. Required, and the same on every node. */
    public Builder<V> members(Members members) {
      node.members(members);
      return this;
    }

    /**
     * Sets the log, in which the node stores its votes and snapshots durably. Required. The node
     * closes it.
     */
    public Builder<V> log(DurableLog log) {
      node.log(log);
      return this;
    }

    /**
     * Sets the transport, by which the node exchanges messages with its peers. Required. The node
     * closes it.
     */
    public Builder<V> transport(Transport transport) {
      node.transport(transport);
      return this;
    }

    /**
     * Sets the node's settings, such as timeouts and limits; the default is {@link
     * PaxosConfig#defaults()}.
     */
    public Builder<V> config(PaxosConfig config) {
      this.config = config;
      node.config(config);
      return this;
    }

    /** Sets the listener that receives the events of the node. */
    public Builder<V> listener(NodeListener listener) {
      node.listener(listener);
      return this;
    }

    /**
     * Starts the node and returns when it accepts connections. Call this method only once, because
     * a log and a transport cannot be shared between nodes. This method does not wait for a leader
     * or for other members.
     *
     * @throws IOException if the log cannot be opened, or if the node cannot listen on its address;
     *     the message names the cause and the fix
     * @throws IllegalArgumentException if a required setting is missing, or if settings contradict
     *     each other
     */
    public WriteOnceRegister<V> start() throws IOException {
      return new WriteOnceRegister<>(machine, node.start(), codec, config);
    }
  }
}
