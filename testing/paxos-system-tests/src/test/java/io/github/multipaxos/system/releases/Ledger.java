package io.github.multipaxos.system.releases;

import io.github.multipaxos.Moment;
import io.github.multipaxos.Snapshot;
import io.github.multipaxos.client.member.ServiceMachine;
import io.github.multipaxos.system.releases.Release.Part;
import io.github.multipaxos.watch.Feed;
import java.io.IOException;
import java.io.InputStream;
import java.util.List;

/**
 * Keeps and publishes an entry for each command. Like a balance, a result depends on the entries
 * before it, so that a difference can show without a digest.
 *
 * @param <R> the result type
 */
public abstract class Ledger<R> implements ServiceMachine<Object, R, Object> {

  private final Release release;
  private final Types types;
  private final Feed<Object> feed = Feed.retaining(1 << 16, event -> 0);
  private Object state;

  protected Ledger(Release release) {
    this.release = release;
    this.types = release.types(Part.STATE);
    this.state = types.emptyState();
  }

  @Override
  @SuppressWarnings("unchecked") // the types of the result have created this machine
  public R apply(Object command, Moment at) {
    Value entry = Value.of(command).entry();
    types.itemsOf(state).add(release.item(Part.STATE, entry, at.commandVersion()));
    feed.publish("entry", release.item(Part.EVENT, entry, at.commandVersion()));
    Value result = new Value(entry.id(), Value.checksum(entries()), entry.kind());
    return (R) release.item(Part.RESULT, result, at.commandVersion());
  }

  List<Value> entries() {
    return types.itemsOf(state).stream().map(Value::of).toList();
  }

  @Override
  public R query(Object query, Moment at) {
    throw new UnsupportedOperationException();
  }

  @Override
  public Feed<Object> feed() {
    return feed;
  }

  @Override
  public long digest() {
    return switch (release.digest()) {
      case ALL, RAISED -> types.snapshots.digest(state);
      case OLD_PARTS -> Value.checksum(entries());
      case NOTHING -> NO_DIGEST;
    };
  }

  @Override
  public int digestVersion() {
    return release.digest() == Release.Digest.RAISED && !release.isFirst() ? 1 : 0;
  }

  @Override
  public int newestCommandVersion() {
    return release.use().hasVersion ? 2 : 1;
  }

  @Override
  public Snapshot snapshot() {
    return types.snapshots.capture(state);
  }

  @Override
  public void restore(InputStream in) throws IOException {
    state = types.snapshots.restore(in);
  }
}
