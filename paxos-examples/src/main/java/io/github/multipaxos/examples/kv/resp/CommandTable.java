package io.github.multipaxos.examples.kv.resp;

import io.github.multipaxos.examples.kv.resp.RedisCommand.Effect;
import io.github.multipaxos.examples.kv.resp.RedisCommand.Keys;
import io.github.multipaxos.examples.kv.resp.RequestAction.ReplyNow;
import io.github.multipaxos.examples.kv.store.Blob;
import io.github.multipaxos.examples.kv.store.Replies;
import io.github.multipaxos.examples.kv.store.Reply;
import io.github.multipaxos.examples.kv.store.Reply.Array.Kind;
import java.util.Collection;
import java.util.List;
import java.util.Locale;
import java.util.SortedMap;
import java.util.TreeMap;

/** Converts requests into actions. Contains all commands by name. Immutable. */
final class CommandTable {

  private static final int QUOTED_CHARACTERS = 128;
  private static final Reply QUEUED = new Reply.Status("QUEUED");

  private final SortedMap<String, RedisCommand> byName = new TreeMap<>();

  CommandTable() {
    DataCommands.all().forEach(this::add);
    new PrefixCommands().all().forEach(this::add);
    ClientCommands.all().forEach(this::add);
    MemberCommands.all().forEach(this::add);
    TransactionCommands.all().forEach(this::add);
    add(new RedisCommand("command", -1, Keys.NONE, Effect.ADMIN, this::describe));
  }

  private void add(RedisCommand command) {
    byName.put(command.name(), command);
  }

  /** Returns the action for a request. The action for an invalid request is an error reply. */
  RequestAction parse(Request request, ClientState client) {
    if (request instanceof Request.Malformed malformed) {
      return new RequestAction.ReplyAndClose(new Reply.Error("ERR " + malformed.text()));
    }
    try {
      if (request instanceof Request.Invalid refused) {
        throw new BadRequestException("ERR " + refused.text());
      }
      return parse(new Arguments(((Request.CommandCall) request).words()), client);
    } catch (BadRequestException e) {
      client.transaction().fail();
      return new ReplyNow(new Reply.Error(e.getMessage()));
    }
  }

  private RequestAction parse(Arguments words, ClientState client) throws BadRequestException {
    RedisCommand command = byName.get(words.keyword(0).toLowerCase(Locale.ROOT));
    if (command == null) {
      String name = words.get(0).toString();
      String quoted = name.substring(0, Math.min(name.length(), QUOTED_CHARACTERS));
      throw new BadRequestException("ERR unknown command '" + quoted + "'");
    }
    client.login().check(command);
    boolean isQueued = client.transaction().isOpen() && command.effect() != Effect.CONTROL;
    return isQueued ? queue(command, words, client) : command.parse(words, client);
  }

  /**
   * Queues a command of an open transaction. Only commands about keys can be applied atomically.
   */
  private static RequestAction queue(RedisCommand command, Arguments words, ClientState client)
      throws BadRequestException {
    if (command.effect() != Effect.READ && command.effect() != Effect.WRITE) {
      throw notInTransaction(command.name());
    }
    // The read is applied in the log, so it is linearizable whatever its consistency level.
    RequestAction.UseStore operation = (RequestAction.UseStore) command.parse(words, client);
    client.transaction().queue(operation.command(), words.bytes());
    return new ReplyNow(QUEUED);
  }

  static BadRequestException notInTransaction(String name) {
    return new BadRequestException(
        "ERR '" + name + "' is not allowed between MULTI and EXEC; only commands about keys are");
  }

  private RequestAction describe(Arguments words, ClientState client) throws BadRequestException {
    if (words.size() == 1) {
      return descriptions(byName.keySet());
    }
    return switch (words.keyword(1)) {
      case "COUNT" -> new ReplyNow(Reply.of(byName.size()));
      case "DOCS" -> new ReplyNow(new Reply.Array(Kind.MAP, List.of()));
      case "INFO" -> descriptions(words.from(2).stream().map(CommandTable::name).toList());
      case "LIST" ->
          new ReplyNow(new Reply.Array(byName.keySet().stream().map(Reply::of).toList()));
      default -> throw ClientCommands.unknownSubcommand("COMMAND", words);
    };
  }

  private static String name(Blob word) {
    return word.toString().toLowerCase(Locale.ROOT);
  }

  private ReplyNow descriptions(Collection<String> names) {
    return new ReplyNow(new Reply.Array(names.stream().map(this::description).toList()));
  }

  /** Returns the six fields that {@code COMMAND INFO} reports for a command. */
  private Reply description(String name) {
    RedisCommand command = byName.get(name);
    if (command == null) {
      return Replies.NO_ARRAY;
    }
    return new Reply.Array(
        List.of(
            Reply.of(command.name()),
            Reply.of(command.arity()),
            new Reply.Array(Kind.SET, List.of(new Reply.Status(command.effect().flag()))),
            Reply.of(command.keys().first()),
            Reply.of(command.keys().through()),
            Reply.of(command.keys().step())));
  }
}
