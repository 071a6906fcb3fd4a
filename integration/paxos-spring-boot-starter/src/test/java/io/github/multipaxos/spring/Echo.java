package io.github.multipaxos.spring;

import io.github.multipaxos.Codec;
import io.github.multipaxos.Moment;
import io.github.multipaxos.Snapshot;
import io.github.multipaxos.StateMachine;
import io.github.multipaxos.client.Service;
import io.github.multipaxos.client.member.ServiceMachine;
import io.github.multipaxos.watch.Feed;
import java.io.InputStream;

/** Returns the length of each command, and keeps nothing. */
class Echo implements StateMachine<String, Long> {

  static final Service<String, Long, String> SERVICE =
      Service.of("echo", Codec.strings(), Codec.longs(), Codec.strings());

  @Override
  public Long apply(String command, Moment at) {
    return (long) command.length();
  }

  @Override
  public Snapshot snapshot() {
    return out -> {};
  }

  @Override
  public void restore(InputStream in) {}

  static final class Served extends Echo implements ServiceMachine<String, Long, String> {
    private final Feed<String> feed = Feed.retaining(1024, String::length);

    @Override
    public Long query(String query, Moment at) {
      return 0L;
    }

    @Override
    public Feed<String> feed() {
      return feed;
    }
  }
}
