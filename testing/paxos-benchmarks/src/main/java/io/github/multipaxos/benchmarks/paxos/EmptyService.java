package io.github.multipaxos.benchmarks.paxos;

import io.github.multipaxos.Codec;
import io.github.multipaxos.Moment;
import io.github.multipaxos.Snapshot;
import io.github.multipaxos.client.Service;
import io.github.multipaxos.client.member.ServiceMachine;
import io.github.multipaxos.session.SessionId;
import io.github.multipaxos.watch.Feed;
import java.io.InputStream;

/** A service for remote clients that keeps nothing, and runs a task for each command and query. */
public final class EmptyService implements ServiceMachine<byte[], Long, Long> {

  /** The name and the codecs. */
  public static final Service<byte[], Long, Long> SERVICE =
      Service.of("benchmark", Codec.bytes(), Codec.longs(), Codec.longs());

  private final Feed<Long> feed = Feed.retaining(1 << 16, event -> Long.BYTES);
  private final Runnable work;

  /** Creates a machine whose operations cost what the task costs. */
  public EmptyService(Runnable work) {
    this.work = work;
  }

  @Override
  public Long apply(byte[] command, Moment at) {
    return query(command, at);
  }

  @Override
  public Long query(byte[] query, Moment at) {
    work.run();
    return 0L;
  }

  @Override
  public void onSessionEnd(SessionId session, boolean hasExpired, Moment at) {}

  @Override
  public Feed<Long> feed() {
    return feed;
  }

  @Override
  public Snapshot snapshot() {
    return out -> {};
  }

  @Override
  public void restore(InputStream in) {}
}
