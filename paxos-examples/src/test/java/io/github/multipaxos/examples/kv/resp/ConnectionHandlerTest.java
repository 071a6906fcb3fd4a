package io.github.multipaxos.examples.kv.resp;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.multipaxos.Consistency;
import io.github.multipaxos.ErrorCodes;
import io.github.multipaxos.OutcomeUnknownException;
import io.github.multipaxos.examples.kv.store.Blob;
import io.netty.buffer.ByteBuf;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelOutboundHandlerAdapter;
import io.netty.channel.ChannelPromise;
import io.netty.channel.WriteBufferWaterMark;
import io.netty.channel.embedded.EmbeddedChannel;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.LongSupplier;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Tests order, limits and deadlines within one connection, without sockets or delays. */
class ConnectionHandlerTest {

  private static final Duration TIMEOUT = Duration.ofSeconds(5);
  private static final ConnectionLimits LIMITS =
      new ConnectionLimits(1 << 20, 100, 10, 1_000, TIMEOUT);

  private final FakeStore store = new FakeStore();
  private final AtomicLong nanos = new AtomicLong();
  private final AtomicInteger failures = new AtomicInteger();
  private LongSupplier clock = nanos::get;
  private final ClientMemory memory = new ClientMemory(1 << 20, nanos::get);
  private final EmbeddedChannel channel =
      new EmbeddedChannel(
          new ConnectionHandler(
              new ServerContext(
                  store,
                  LIMITS,
                  new CommandTable(),
                  new InfoReply(1, 0),
                  new ConnectionLimiter(1),
                  memory,
                  () -> clock.getAsLong(),
                  failures::incrementAndGet),
              new ClientState(1, LIMITS, new Login(Optional.empty())),
              memory.share(() -> {})));

  @AfterEach
  void close() {
    channel.finishAndReleaseAll();
  }

  /** The process ends then, because other clients may have lost replies too. */
  @Test
  void reportsThatItRanOutOfMemory() {
    channel.pipeline().fireExceptionCaught(new OutOfMemoryError("Java heap space"));

    assertThat(failures).hasValue(1);
    assertThat(channel.isOpen()).isFalse();
  }

  @Test
  void closesOnlyItselfAfterAnotherError() {
    channel.pipeline().fireExceptionCaught(new IllegalStateException("a defect"));

    assertThat(failures).hasValue(0);
    assertThat(channel.isOpen()).isFalse();
  }

  /** The client would wait for ever otherwise. */
  @Test
  void closesTheConnectionAfterAnErrorBetweenTwoBatches() {
    store.holdReads();
    send("GET k");
    send("GET k");
    clock =
        () -> {
          throw new OutOfMemoryError("Java heap space");
        };

    releaseAll();

    assertThat(failures).hasValue(1);
    assertThat(channel.isOpen()).isFalse();
  }

  @Test
  void showsAReadThePendingWriteBeforeIt() {
    store.holdProposals();
    send("SET k 1");
    send("SET k 2", "GET k");
    assertThat(replies()).isEmpty();

    releaseAll();

    assertThat(replies()).containsExactly("OK", "OK", "2");
  }

  @Test
  void hidesFromAReadTheWriteBehindIt() {
    send("SET k 1");
    store.holdReads();
    send("GET k");
    send("SET k 2");
    assertThat(replies()).containsExactly("OK");

    releaseAll();

    assertThat(replies()).containsExactly("1", "OK");
  }

  @Test
  void keepsWritesInOrderHoweverTheStoreOrdersProposals() {
    store.holdProposals();
    send("SET k 1");
    send("SET k 2");
    send("SET k 3", "SET k 4");

    releaseAll();
    send("GET k");

    releaseAll();
    assertThat(replies()).containsExactly("OK", "OK", "OK", "OK", "4");
  }

  @Test
  void executesWaitingRequestsAsOneBatch() {
    store.holdProposals();
    send("SET k 1");
    for (int i = 0; i < 8; i++) {
      send("INCR k", "PING");
    }

    releaseAll();

    assertThat(store.proposals()).isEqualTo(2);
    assertThat(replies()).hasSize(17).endsWith("PONG", "9", "PONG");
  }

  /** No read gets a weaker or a stronger consistency level than requested. */
  @Test
  void combinesReadsOfTheSameConsistencyLevel() {
    send("SET k v");
    send("GET k", "READ LOCAL GET k", "READ LOCAL GET k", "GET k", "SET k w", "READ LOCAL GET k");

    assertThat(replies()).containsExactly("OK", "v", "v", "v", "v", "OK", "w");
    assertThat(store.consistencies())
        .containsExactly(Consistency.LINEARIZABLE, Consistency.LOCAL, Consistency.LOCAL);
    assertThat(store.proposals()).isEqualTo(2); // the last linearizable read goes with the write
  }

  @Test
  void keepsSessionCommandsInOrder() {
    store.holdProposals();
    send("SET n 5", "SESSION OPEN", "SESSION EXEC 2-0 1 INCR n", "SESSION EXEC 2-0 2 INCR n");
    send("GET n", "INCR n", "SESSION EXEC 2-0 1 INCR n");

    releaseAll();

    assertThat(replies()).containsExactly("OK", "2-0", "6", "7", "7", "8", "6");
  }

  @Test
  void readsNoFurtherWhileTooManyRequestsWait() {
    store.holdProposals();
    send("SET k 1", "GET k", "GET k", "GET k", "GET k", "GET k", "GET k", "GET k", "GET k");
    assertThat(channel.config().isAutoRead()).isTrue();

    send("PING");
    assertThat(channel.config().isAutoRead()).isFalse();

    releaseAll();
    assertThat(channel.config().isAutoRead()).isTrue();
    assertThat(replies()).hasSize(10).endsWith("1", "PONG");
  }

  @Test
  void readsNoFurtherWhileTooManyBytesWait() {
    store.holdProposals();
    send("SET k " + "x".repeat(900));
    assertThat(channel.config().isAutoRead()).isTrue();

    send("SET k " + "x".repeat(100));
    assertThat(channel.config().isAutoRead()).isFalse();

    releaseAll();
    assertThat(channel.config().isAutoRead()).isTrue();
  }

  @Test
  void countsTheDeadlineFromTheArrival() {
    store.holdProposals();
    send("SET k 1");
    nanos.addAndGet(Duration.ofSeconds(1).toNanos());
    send("SET k 2");
    nanos.addAndGet(Duration.ofSeconds(3).toNanos());

    releaseAll();

    assertThat(store.timeouts()).containsExactly(TIMEOUT, Duration.ofSeconds(2));
    assertThat(replies()).containsExactly("OK", "OK");
  }

  @Test
  void rejectsRequestsThatExceedTheirDeadlineWhileWaiting() {
    store.holdProposals();
    send("SET k 1");
    send("SET k 2");
    nanos.addAndGet(TIMEOUT.toNanos());
    send("SET k 3");

    releaseAll();

    assertThat(store.proposals()).isEqualTo(2);
    assertThat(replies())
        .containsExactly(
            "OK",
            "REJECTED timeout after 5000 ms, while the request waited for earlier requests of the"
                + " same connection",
            "OK");
  }

  @Test
  void rejectsAReadInABatchWithAnUnknownOutcome() {
    store.failWith(new OutcomeUnknownException(ErrorCodes.DEADLINE, "late"));

    send("SET k 1", "GET k", "PING");

    assertThat(replies()).containsExactly("UNKNOWN late", "REJECTED the read failed: late", "PONG");
  }

  @Test
  void writesALargeReplyOnlyWhileTheChannelIsWritable() {
    AtomicInteger unsentBytes = new AtomicInteger();
    AtomicInteger mostUnsentBytes = new AtomicInteger();
    channel.config().setWriteBufferWaterMark(new WriteBufferWaterMark(1, 1000));
    channel
        .pipeline()
        .addFirst(
            new ChannelOutboundHandlerAdapter() {
              @Override
              public void write(ChannelHandlerContext ctx, Object message, ChannelPromise promise) {
                int bytes = ((ByteBuf) message).readableBytes();
                mostUnsentBytes.accumulateAndGet(unsentBytes.addAndGet(bytes), Math::max);
                ctx.write(message, promise);
              }

              @Override
              public void flush(ChannelHandlerContext ctx) {
                unsentBytes.set(0);
                ctx.flush();
              }
            });

    send("SET k " + "x".repeat(900), "MGET" + " k".repeat(99), "GET k");

    assertThat(replies()).hasSize(102);
    assertThat(mostUnsentBytes.get()).isBetween(1_000, 10_000);
  }

  @Test
  void dropsTheRequestsOfAClosedConnection() {
    store.holdProposals();
    send("SET k 1");
    send("SET k 2");

    channel.close();
    releaseAll();

    assertThat(store.proposals()).isEqualTo(1);
    channel.checkException();
  }

  /** Sends requests that arrive in one piece. */
  private void send(String... requests) {
    Object[] calls = new Object[requests.length];
    for (int i = 0; i < requests.length; i++) {
      List<Blob> words = List.of(requests[i].split(" ")).stream().map(Blob::utf8).toList();
      calls[i] = new Request.CommandCall(words, words.stream().mapToInt(Blob::size).sum());
    }
    channel.writeInbound(calls);
  }

  private void releaseAll() {
    do {
      channel.runPendingTasks();
    } while (store.releaseBackwards() > 0);
  }

  /** Returns the text of the replies that were written, without types and sizes. */
  private List<String> replies() {
    channel.runPendingTasks();
    StringBuilder text = new StringBuilder();
    for (ByteBuf next = channel.readOutbound(); next != null; next = channel.readOutbound()) {
      text.append(next.toString(StandardCharsets.UTF_8));
      next.release();
    }
    return text.toString()
        .lines()
        .filter(line -> !line.startsWith("$"))
        .map(line -> line.replaceFirst("^[-+:]", ""))
        .toList();
  }
}
