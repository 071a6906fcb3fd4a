package io.github.multipaxos.examples.kv.resp;

import io.github.multipaxos.Consistency;
import io.github.multipaxos.examples.kv.resp.RedisCommand.Effect;
import io.github.multipaxos.examples.kv.resp.RedisCommand.Keys;
import io.github.multipaxos.examples.kv.resp.RequestAction.ExecuteTransaction;
import io.github.multipaxos.examples.kv.resp.RequestAction.UseSession;
import io.github.multipaxos.examples.kv.resp.RequestAction.UseStore;
import io.github.multipaxos.examples.kv.store.KvCommand;
import io.github.multipaxos.examples.kv.store.KvSessions;
import io.github.multipaxos.examples.kv.store.Query;
import io.github.multipaxos.examples.kv.store.TimeCommand;
import io.github.multipaxos.examples.kv.store.Update;
import io.github.multipaxos.session.SessionCommand;
import io.github.multipaxos.session.SessionId;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * The commands that contain another command: {@code SESSION EXEC id sequence COMMAND …} applies it
 * at most once, and {@code READ level COMMAND …} reads with the given consistency level.
 */
final class PrefixCommands {

  private static final long SECOND_MILLIS = 1000;
  private static final long TTL_MILLIS = 600 * SECOND_MILLIS;
  private static final long MAX_TTL_MILLIS = 1L << 61;

  /** The consistency levels by name. */
  private static final SortedMap<String, LevelSyntax> LEVELS =
      new TreeMap<>(
          Map.of(
              "LINEARIZABLE", new LevelSyntax(1, words -> Consistency.LINEARIZABLE),
              "LEASE", new LevelSyntax(1, words -> Consistency.LEASE),
              "STALE", new LevelSyntax(2, words -> Consistency.atMostStale(age(words))),
              "LOCAL", new LevelSyntax(1, words -> Consistency.LOCAL)));

  /** The commands that may follow a prefix. They include no prefix command, so nothing nests. */
  private final SortedMap<String, RedisCommand> data = new TreeMap<>();

  /**
   * A consistency level in a request.
   *
   * @param size the number of words of the level
   * @param parse parses the level, whose name is word 1
   */
  private record LevelSyntax(int size, LevelParser parse) {}

  @FunctionalInterface
  private interface LevelParser {
    Consistency from(Arguments words) throws BadRequestException;
  }

  PrefixCommands() {
    DataCommands.all().forEach(command -> data.put(command.name(), command));
  }

  List<RedisCommand> all() {
    return List.of(
        new RedisCommand("read", -3, Keys.NONE, Effect.READ, this::read),
        new RedisCommand("session", -2, Keys.NONE, Effect.CONTROL, this::session));
  }

  private RequestAction read(Arguments words, ClientState client) throws BadRequestException {
    LevelSyntax level = LEVELS.get(words.keyword(1));
    if (level == null) {
      throw new BadRequestException(
          "ERR unknown consistency level; READ supports " + String.join(", ", LEVELS.keySet()));
    }
    if (words.size() < 2 + level.size()) {
      throw RedisCommand.wrongNumber("read");
    }
    Consistency consistency = level.parse().from(words);
    KvCommand inner = inner(words, 1 + level.size(), client);
    if (!(inner instanceof Query)) {
      throw new BadRequestException("ERR READ requires a command that only reads, such as GET");
    }
    return new UseStore(inner, consistency);
  }

  private static Duration age(Arguments words) throws BadRequestException {
    long millis = words.number(2);
    if (millis < 0) {
      throw new BadRequestException(
          "ERR READ STALE requires a maximum age in milliseconds, at least 0");
    }
    return Duration.ofMillis(millis);
  }

  private RequestAction session(Arguments words, ClientState client) throws BadRequestException {
    String sub = words.keyword(1);
    if (sub.equals("EXEC") && words.size() >= 5) {
      return exec(words, client);
    }
    if (client.transaction().isOpen()) {
      throw CommandTable.notInTransaction("session");
    }
    if (sub.equals("OPEN") && words.size() <= 3) {
      return once(open(words));
    } else if (sub.equals("KEEPALIVE") && words.size() == 3) {
      return once(new SessionCommand.KeepAlive<>(id(words)));
    } else if (sub.equals("CLOSE") && words.size() == 3) {
      return once(new SessionCommand.Close<>(id(words)));
    }
    throw ClientCommands.unknownSubcommand("SESSION", words);
  }

  private static RequestAction once(SessionCommand<KvCommand> command) {
    return new UseSession(() -> command, false, KnownReplies.NONE);
  }

  private static SessionCommand<KvCommand> open(Arguments words) throws BadRequestException {
    long ttlMillis = words.size() == 2 ? TTL_MILLIS : words.millis(2, SECOND_MILLIS, "session");
    if (ttlMillis <= 0 || ttlMillis > MAX_TTL_MILLIS) {
      throw Arguments.invalidTime("session");
    }
    return new SessionCommand.Open<>(ttlMillis);
  }

  private RequestAction exec(Arguments words, ClientState client) throws BadRequestException {
    SessionId session = id(words);
    long sequence = words.number(3);
    boolean hasAck = words.keyword(4).equals("ACK");
    if (hasAck && words.size() < 7) {
      throw RedisCommand.wrongNumber("session exec");
    }
    // Without ACK a client can retry as many of its latest commands as the in-flight limit allows.
    long acknowledged =
        hasAck ? words.number(5) : Math.max(0, sequence - KvSessions.LIMITS.maxInFlightCommands());
    if (acknowledged < 0 || sequence <= acknowledged) {
      throw new BadRequestException(
          "ERR invalid sequence: it must be at least 1 and above the ACK sequence, which must be at"
              + " least 0");
    }
    ExecuteTransaction change = change(words, hasAck ? 6 : 4, client);
    return new UseSession(
        () -> new SessionCommand.Exec<>(session, sequence, acknowledged, change.command().get()),
        true,
        change.known());
  }

  /** Returns what to apply at most once: an update, or the open transaction. */
  private ExecuteTransaction change(Arguments words, int index, ClientState client)
      throws BadRequestException {
    if (words.size() == index + 1 && words.keyword(index).equals("EXEC")) {
      return client.transaction().execute();
    }
    if (client.transaction().isOpen()) {
      throw CommandTable.notInTransaction("session");
    }
    KvCommand inner = inner(words, index, client);
    if (!(inner instanceof Update) || inner instanceof TimeCommand.TimeToLive) {
      throw new BadRequestException("ERR SESSION EXEC requires a command that writes, or EXEC");
    }
    return new ExecuteTransaction(() -> inner, KnownReplies.NONE);
  }

  private static SessionId id(Arguments words) throws BadRequestException {
    try {
      return SessionId.parse(words.get(2).toString());
    } catch (IllegalArgumentException e) {
      throw new BadRequestException("ERR " + e.getMessage());
    }
  }

  private KvCommand inner(Arguments words, int index, ClientState client)
      throws BadRequestException {
    Arguments rest = new Arguments(words.from(index));
    RedisCommand command = data.get(rest.keyword(0).toLowerCase(Locale.ROOT));
    if (command == null) {
      throw new BadRequestException(
          "ERR '" + words.get(0) + "' requires a command about keys and values");
    }
    return ((UseStore) command.parse(rest, client)).command();
  }
}
