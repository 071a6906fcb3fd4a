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
import java.util.Optional;

/**
 * The second release, with a new record, and a new component in a command, a result and the state.
 */
final class NewShop implements ServiceMachine<NewShop.Command, NewShop.Reply, String> {

  sealed interface Command {
    long id();
  }

  record Order(long id, Optional<String> note) implements Command {}

  record Refund(long id) implements Command {}

  record Reply(List<Long> ids, Optional<String> note) {}

  record State(List<Long> ids, List<String> notes) {}

  static final Service<Command, Reply, String> SERVICE =
      Service.of("shop", CborCodec.of(Command.class), CborCodec.of(Reply.class), Codec.strings());
  private static final CborSnapshots<State> SNAPSHOTS = CborSnapshots.of(State.class);

  private final Feed<String> feed = Feed.retaining(1 << 10, String::length);
  private State state = new State(new ArrayList<>(), new ArrayList<>());

  @Override
  public Reply apply(Command command, Moment at) {
    long id = command.id();
    Optional<String> note = command instanceof Order order ? order.note() : Optional.empty();
    note.ifPresent(state.notes()::add);
    state.ids().add(id);
    return new Reply(List.of(id), note);
  }

  /** Every query returns the ids of all commands. */
  @Override
  public Reply query(Command query, Moment at) {
    return new Reply(List.copyOf(state.ids()), Optional.empty());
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
