package io.github.multipaxos.client.remote;

import io.github.multipaxos.Codec;
import io.github.multipaxos.Moment;
import io.github.multipaxos.Snapshot;
import io.github.multipaxos.client.Service;
import io.github.multipaxos.client.member.ServiceMachine;
import io.github.multipaxos.watch.Feed;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.stream.IntStream;

/**
 * A counter. Commands are {@code add}, {@code block}, {@code big BYTES} and {@code events COUNT
 * BYTES}; queries are {@code get}, {@code where} and {@code big BYTES}. Anything else returns its
 * length.
 */
final class Tally implements ServiceMachine<String, String, String> {

  static final Service<String, String, String> SERVICE =
      Service.of("tally", Codec.strings(), Codec.strings(), Codec.strings());

  private final Feed<String> feed;
  private final int node;
  private final CompletableFuture<?> unblocked;
  private long count;

  /** Is told each query before it is answered. */
  Consumer<String> onQuery = query -> {};

  Tally(int node, long feedBytes, CompletableFuture<?> unblocked) {
    this.unblocked = unblocked;
    this.node = node;
    this.feed = Feed.retaining(feedBytes, String::length);
  }

  @Override
  public String apply(String command, Moment at) {
    if (command.equals("add")) {
      feed.publish("count", Long.toString(++count));
      return Long.toString(count);
    } else if (command.equals("block")) {
      unblocked.join();
    } else if (command.matches("events [0-9]{1,4} [0-9]{1,7}")) {
      String[] words = command.split(" ", -1);
      String event = "e".repeat(Integer.parseInt(words[2]));
      IntStream.range(0, Integer.parseInt(words[1])).forEach(i -> feed.publish("bulk", event));
    }
    return other(command);
  }

  @Override
  public String query(String query, Moment at) {
    onQuery.accept(query);
    return switch (query) {
      case "get" -> Long.toString(count);
      case "where" -> Integer.toString(node);
      default -> other(query);
    };
  }

  private static String other(String request) {
    return request.matches("big [0-9]{1,7}")
        ? "x".repeat(Integer.parseInt(request.substring(4)))
        : Integer.toString(request.length());
  }

  @Override
  public Feed<String> feed() {
    return feed;
  }

  @Override
  public boolean isEssentialWatch(String prefix) {
    return prefix.equals("own");
  }

  @Override
  public Snapshot snapshot() {
    long saved = count;
    return out -> new DataOutputStream(out).writeLong(saved);
  }

  @Override
  public void restore(InputStream in) throws IOException {
    count = new DataInputStream(in).readLong();
  }
}
