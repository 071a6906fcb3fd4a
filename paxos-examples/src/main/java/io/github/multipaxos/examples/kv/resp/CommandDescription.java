package io.github.multipaxos.examples.kv.resp;

import io.github.multipaxos.examples.kv.store.Reply;
import io.github.multipaxos.examples.kv.store.Reply.Array.Kind;
import java.util.List;
import java.util.stream.Stream;

/** Formats the ten fields that {@code COMMAND INFO} reports for a command. */
final class CommandDescription {

  private CommandDescription() {}

  static Reply of(RedisCommand command) {
    List<String> traits = List.of(traits(command.name()).split(" "));
    Reply none = set(Stream.empty());
    return new Reply.Array(
        List.of(
            Reply.of(command.name()),
            Reply.of(command.arity()),
            set(traits.stream().filter(trait -> !trait.startsWith("@"))),
            Reply.of(command.keys().first()),
            Reply.of(command.keys().through()),
            Reply.of(command.keys().step()),
            set(traits.stream().filter(trait -> trait.startsWith("@"))),
            none, // tips for Redis Cluster
            none, // key specifications, which say no more than the three positions above
            none)); // subcommands
  }

  private static Reply set(Stream<String> words) {
    return new Reply.Array(Kind.SET, words.<Reply>map(Reply.Status::new).toList());
  }

  /** Returns the flags and, after an at sign, the categories that Redis gives to the command. */
  private static String traits(String name) {
    return switch (name) {
      case "get", "mget", "strlen" -> "readonly fast @read @string @fast";
      case "exists", "dbsize", "ttl", "pttl" -> "readonly fast @keyspace @read @fast";
      case "set", "mset" -> "write denyoom @write @string @slow";
      case "getset", "append", "incr", "decr", "incrby", "cas" ->
          "write denyoom fast @write @string @fast";
      case "del" -> "write @keyspace @write @slow";
      case "flushall" -> "write @keyspace @write @slow @dangerous";
      case "expire", "persist" -> "write fast @keyspace @write @fast";
      case "ping" -> "fast @fast @connection";
      case "echo", "select" -> "loading stale fast @fast @connection";
      case "quit", "hello", "auth" ->
          "noscript loading stale fast no_auth allow_busy @fast @connection";
      case "client", "config" -> "@slow";
      case "info" -> "loading stale @slow @dangerous";
      case "command" -> "loading stale @slow @connection";
      case "multi", "discard", "watch", "unwatch" ->
          "noscript loading stale fast allow_busy @fast @transaction";
      case "exec" -> "noscript loading stale skip_slowlog @slow @transaction";
      case "read" -> "readonly @read @slow";
      default -> "noscript @slow";
    };
  }
}
