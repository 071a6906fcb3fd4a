package io.github.multipaxos.benchmarks.paxos;

import io.github.multipaxos.Codec;
import io.github.multipaxos.Moment;
import io.github.multipaxos.Snapshot;
import io.github.multipaxos.benchmarks.paxos.Order.Receipt;
import io.github.multipaxos.client.Service;
import io.github.multipaxos.client.member.ServiceMachine;
import io.github.multipaxos.codec.CborCodec;
import io.github.multipaxos.codec.CborSnapshots;
import io.github.multipaxos.watch.Feed;
import java.io.IOException;
import java.io.InputStream;

/** A state machine that counts orders. */
final class Orders implements ServiceMachine<Order, Receipt, Long> {

  static final Service<Order, Receipt, Long> SERVICE =
      Service.of("benchmark", Order.CODEC, CborCodec.of(Receipt.class), Codec.longs());

  private static final CborSnapshots<Receipt> SNAPSHOTS = CborSnapshots.of(Receipt.class);

  private final Feed<Long> feed = Feed.retaining(1 << 16, event -> Long.BYTES);
  private Receipt last = new Receipt(0);

  @Override
  public Receipt apply(Order command, Moment at) {
    last = new Receipt(last.number() + 1);
    return last;
  }

  @Override
  public Receipt query(Order query, Moment at) {
    return last;
  }

  @Override
  public Feed<Long> feed() {
    return feed;
  }

  @Override
  public Snapshot snapshot() {
    return SNAPSHOTS.capture(last);
  }

  @Override
  public void restore(InputStream in) throws IOException {
    last = SNAPSHOTS.restore(in);
  }
}
