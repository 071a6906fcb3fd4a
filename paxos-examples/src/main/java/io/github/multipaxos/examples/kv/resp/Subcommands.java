package io.github.multipaxos.examples.kv.resp;

import io.github.multipaxos.examples.kv.resp.RedisCommand.Effect;
import io.github.multipaxos.examples.kv.resp.RedisCommand.Keys;
import io.github.multipaxos.examples.kv.store.Reply;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.SortedMap;
import java.util.TreeMap;

/** Parses a command such as {@code CLIENT}, whose second word says what to do. */
final class Subcommands implements RedisCommand.Parser {

  private final String command;
  private final SortedMap<String, RedisCommand> byKeyword = new TreeMap<>();

  Subcommands(String command) {
    this.command = command;
    with("HELP", 2, (words, client) -> help());
  }

  /** Adds a subcommand. Its arity counts all words of the request. */
  Subcommands with(String keyword, int arity, RedisCommand.Parser parser) {
    String name = (command + "|" + keyword).toLowerCase(Locale.ROOT);
    byKeyword.put(keyword, new RedisCommand(name, arity, Keys.NONE, Effect.ADMIN, parser));
    return this;
  }

  @Override
  public RequestAction parse(Arguments words, ClientState client) throws BadRequestException {
    RedisCommand found = byKeyword.get(words.keyword(1));
    if (found == null) {
      String given = words.excerpt(1, Arguments.EXCERPT_BYTES);
      throw new BadRequestException(
          "ERR unknown subcommand '" + given + "'. Try " + command + " HELP.");
    }
    return found.parse(words, client);
  }

  private RequestAction help() {
    List<Reply> lines = new ArrayList<>();
    lines.add(new Reply.Status("The subcommands of " + command + " are:"));
    byKeyword.keySet().forEach(keyword -> lines.add(new Reply.Status(keyword)));
    return new RequestAction.ReplyNow(new Reply.Array(lines));
  }
}
