package io.github.multipaxos.system.shop;

import io.github.multipaxos.Codec;
import io.github.multipaxos.Moment;
import io.github.multipaxos.Snapshot;
import io.github.multipaxos.client.Service;
import io.github.multipaxos.client.member.ServiceMachine;
import io.github.multipaxos.codec.CborCodec;
import io.github.multipaxos.codec.CborSnapshots;
import io.github.multipaxos.watch.Feed;
import java.io.IOException;
import java.io.InputStream;
import java.util.ArrayList;
import java.util.List;

/** The first release of a service. */
final class OldShop implements ServiceMachine<OldShop.Command, OldShop.Reply, String> {

  sealed interface Command {}

  record Order(long id) implements Command {}

  record Reply(List<Long> ids) {}

  record State(List<Long> ids) {}

  static final Service<Command, Reply, String> SERVICE =
      Service.of("shop", CborCodec.of(Command.class), CborCodec.of(Reply.class), Codec.strings());
  private static final CborSnapshots<State> SNAPSHOTS = CborSnapshots.of(State.class);

  private final Feed<String> feed = Feed.retaining(1 << 10, String::length);
  private State state = new State(new ArrayList<>());

  @Override
  public Reply apply(Command command, Moment at) {
    long id = ((Order) command).id();
    state.ids().add(id);
    return new Reply(List.of(id));
  }

  /** Every query returns the ids of all commands. */
  @Override
  public Reply query(Command query, Moment at) {
    return new Reply(List.copyOf(state.ids()));
  }

  @Override
  public Feed<String> feed() {
    return feed;
  }

  @Override
  public Snapshot snapshot() {
    return SNAPSHOTS.capture(state);
  }

  @Override
  public void restore(InputStream in) throws IOException {
    state = SNAPSHOTS.restore(in);
  }
}
