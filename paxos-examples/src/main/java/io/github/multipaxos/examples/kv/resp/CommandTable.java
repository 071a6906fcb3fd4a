package io.github.multipaxos.examples.kv.resp;

import io.github.multipaxos.examples.kv.resp.RedisCommand.Effect;
import io.github.multipaxos.examples.kv.resp.RedisCommand.Keys;
import io.github.multipaxos.examples.kv.resp.RequestAction.ReplyNow;
import io.github.multipaxos.examples.kv.store.Blob;
import io.github.multipaxos.examples.kv.store.Replies;
import io.github.multipaxos.examples.kv.store.Reply;
import io.github.multipaxos.examples.kv.store.Reply.Array.Kind;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;

/** Converts requests into actions. Contains all commands by name. Immutable. */
final class CommandTable {

  static final Reply QUEUED = new Reply.Status("QUEUED");

  private final SortedMap<String, RedisCommand> byName = new TreeMap<>();
  private final Map<String, Reply> described = new HashMap<>();
  private final Subcommands descriptions =
      new Subcommands("COMMAND")
          .with("COUNT", 2, (words, client) -> new ReplyNow(Reply.of(byName.size())))
          .with("DOCS", -2, (words, client) -> new ReplyNow(new Reply.Array(Kind.MAP, List.of())))
          .with("INFO", -2, this::info)
          .with("LIST", -2, this::list);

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
    described.put(command.name(), CommandDescription.of(command));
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
      throw unknown(words);
    }
    if (!command.accepts(words)) {
      throw wrongNumber(command, client);
    }
    client.login().check(command);
    boolean isQueued = client.transaction().isOpen() && command.effect() != Effect.CONTROL;
    return isQueued ? queue(command, words, client) : command.parse(words, client);
  }

  private static BadRequestException unknown(Arguments words) {
    StringBuilder given = new StringBuilder();
    for (int i = 1; i < words.size() && given.length() < Arguments.EXCERPT_BYTES; i++) {
      String word = words.excerpt(i, Arguments.EXCERPT_BYTES - given.length());
      given.append('\'').append(word).append("' ");
    }
    String name = words.excerpt(0, Arguments.EXCERPT_BYTES);
    return new BadRequestException(
        "ERR unknown command '" + name + "', with args beginning with: " + given);
  }

  private static BadRequestException wrongNumber(RedisCommand command, ClientState client) {
    if (!command.name().equals("exec")) {
      return RedisCommand.wrongNumber(command.name());
    }
    client.transaction().reset();
    return new BadRequestException(
        "EXECABORT Transaction discarded because of: wrong number of arguments for 'exec' command");
  }

  /** Queues a command of an open transaction, unless it concerns the connection or the server. */
  private static RequestAction queue(RedisCommand command, Arguments words, ClientState client)
      throws BadRequestException {
    if (command.effect() == Effect.ADMIN) {
      throw notInTransaction(command.name());
    }
    RequestAction action;
    try {
      action = command.parse(words, client);
    } catch (BadRequestException e) {
      if (!e.isDeferred()) {
        throw e;
      }
      action = new ReplyNow(new Reply.Error(e.getMessage()));
    }
    if (action instanceof RequestAction.UseStore operation) {
      // A read is applied in the log, so it is linearizable whatever its consistency level.
      client.transaction().queue(operation.command(), words.bytes());
    } else {
      client.transaction().queue(((ReplyNow) action).reply(), words.bytes());
    }
    return new ReplyNow(QUEUED);
  }

  static BadRequestException notInTransaction(String name) {
    return new BadRequestException(
        "ERR '" + name + "' is not allowed between MULTI and EXEC; only commands about keys are");
  }

  private RequestAction describe(Arguments words, ClientState client) throws BadRequestException {
    return words.size() == 1 ? descriptions(byName.keySet()) : descriptions.parse(words, client);
  }

  private RequestAction info(Arguments words, ClientState client) {
    List<String> names = words.from(2).stream().map(CommandTable::name).toList();
    return descriptions(names.isEmpty() ? byName.keySet() : names);
  }

  private RequestAction list(Arguments words, ClientState client) throws BadRequestException {
    if (words.size() > 2) {
      throw Arguments.syntaxError();
    }
    return new ReplyNow(new Reply.Array(byName.keySet().stream().map(Reply::of).toList()));
  }

  private static String name(Blob word) {
    return word.toString().toLowerCase(Locale.ROOT);
  }

  private ReplyNow descriptions(Collection<String> names) {
    return new ReplyNow(new Reply.Array(names.stream().map(this::description).toList()));
  }

  private Reply description(String name) {
    return described.getOrDefault(name, Replies.NIL);
  }
}
