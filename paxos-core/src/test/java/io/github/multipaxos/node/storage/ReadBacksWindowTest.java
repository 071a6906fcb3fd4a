package io.github.multipaxos.node.storage;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.multipaxos.message.Decrees;
import io.github.multipaxos.message.Message;
import io.github.multipaxos.model.Bytes;
import io.github.multipaxos.model.Command;
import io.github.multipaxos.model.CommandId;
import io.github.multipaxos.model.Decree;
import io.github.multipaxos.model.NodeId;
import io.github.multipaxos.node.DeafTransport;
import io.github.multipaxos.node.state.hash.PrefixHashes;
import io.github.multipaxos.protocol.step.Effects.ReadBack;
import io.github.multipaxos.spi.DurableLog;
import io.github.multipaxos.spi.ForwardingTransport;
import java.lang.reflect.Proxy;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Rule L15, at the node that answers. */
class ReadBacksWindowTest {

  private static final long LAST = 10_000;

  private static final Decree KIBIBYTE =
      new Decree.CommandBatch(
          0, 0, List.of(new Command(new CommandId(NodeId.of(1), 1, 1), Bytes.wrap(new byte[776]))));

  private final List<Runnable> reads = new ArrayList<>();
  private final List<Decrees> sent = new ArrayList<>();
  private final ReadBacks readBacks =
      new ReadBacks(
          logOfKibibytes(),
          new LogDamage(),
          new ForwardingTransport(new DeafTransport()) {
            @Override
            public void send(NodeId to, Message message) {
              sent.add((Decrees) message);
            }
          },
          reads::add,
          new ReadablePrefix(LAST),
          PrefixHashes::new,
          event -> {});

  /** Returns a log that can only be read, with decrees of 1 KiB. */
  private static DurableLog logOfKibibytes() {
    return (DurableLog)
        Proxy.newProxyInstance(
            DurableLog.class.getClassLoader(),
            new Class<?>[] {DurableLog.class},
            (proxy, read, arguments) -> {
              long slots = (long) arguments[1] - (long) arguments[0] + 1;
              long fitting = (long) arguments[2] >> 10;
              return Collections.<Decree>nCopies((int) Math.min(slots, fitting), KIBIBYTE);
            });
  }

  private void fetch(long first, long through) {
    readBacks.serve(new ReadBack(NodeId.of(2), first, through, LAST, 1));
  }

  private void read() {
    reads.forEach(Runnable::run);
    reads.clear();
  }

  @Test
  void answersWaitingRequestsInOrderAndEachOnce() {
    fetch(1, 10);
    fetch(11, 20);
    fetch(1, 10);
    fetch(21, 30);
    read();

    assertThat(sent).extracting(Decrees::firstSlot).containsExactly(1L, 11L, 21L);
  }

  @Test
  void keepsABoundedNumberOfRequests() {
    for (long slot = 1; slot <= LAST; slot++) {
      fetch(slot, slot);
    }

    assertThat(reads).hasSize(1024);
  }

  @Test
  void cutsAResponseThatWouldDelayAHeartbeat() {
    fetch(1, LAST);
    fetch(257, LAST);
    read();

    assertThat(sent).extracting(it -> it.decrees().size()).containsExactly(256, 256);
  }
}
