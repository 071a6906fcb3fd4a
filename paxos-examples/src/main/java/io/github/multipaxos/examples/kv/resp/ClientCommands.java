package io.github.multipaxos.examples.kv.resp;

import io.github.multipaxos.examples.kv.resp.RedisCommand.Effect;
import io.github.multipaxos.examples.kv.resp.RedisCommand.Keys;
import io.github.multipaxos.examples.kv.resp.RequestAction.ReplyNow;
import io.github.multipaxos.examples.kv.store.Blob;
import io.github.multipaxos.examples.kv.store.Integers;
import io.github.multipaxos.examples.kv.store.Replies;
import io.github.multipaxos.examples.kv.store.Reply;
import io.github.multipaxos.examples.kv.store.Reply.Array.Kind;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/**
 * The commands that do not access the store: commands about the connection and the server, and
 * those that client libraries send when they connect.
 */
final class ClientCommands {

  /** The Redis version reported to clients. Libraries use it to select the commands they send. */
  static final String REDIS_VERSION = "7.0.0";

  /** The Redis settings reported by {@code CONFIG GET}, for tools that require them. */
  private static final Map<String, String> SETTINGS =
      new TreeMap<>(
          Map.of(
              "appendonly", "yes", "databases", "1", "maxmemory", "0", "save", "", "timeout", "0"));

  private ClientCommands() {}

  static List<RedisCommand> all() {
    return List.of(
        pure("ping", -1, ClientCommands::ping),
        pure("echo", 2, (words, client) -> answer(new Reply.Bulk(words.get(1)))),
        new RedisCommand(
            "quit",
            -1,
            Keys.NONE,
            Effect.CONTROL,
            (words, client) -> new RequestAction.ReplyAndClose(Replies.OK)),
        pure("select", 2, ClientCommands::select),
        own("hello", -1, ClientCommands::hello),
        own("auth", -2, ClientCommands::auth),
        own("client", -2, clientSubcommands()),
        own("config", -2, new Subcommands("CONFIG").with("GET", -3, ClientCommands::config)),
        own("info", -1, ClientCommands::info));
  }

  private static RedisCommand pure(String name, int arity, RedisCommand.Parser parser) {
    return new RedisCommand(name, arity, Keys.NONE, Effect.NONE, parser);
  }

  private static RedisCommand own(String name, int arity, RedisCommand.Parser parser) {
    return new RedisCommand(name, arity, Keys.NONE, Effect.ADMIN, parser);
  }

  private static RequestAction answer(Reply reply) {
    return new ReplyNow(reply);
  }

  private static RequestAction ping(Arguments words, ClientState client)
      throws BadRequestException {
    if (words.size() > 2) {
      throw RedisCommand.wrongNumber("ping");
    }
    return answer(words.size() == 2 ? new Reply.Bulk(words.get(1)) : new Reply.Status("PONG"));
  }

  private static RequestAction select(Arguments words, ClientState client)
      throws BadRequestException {
    long database = words.number(1);
    if (database != (int) database) {
      throw BadRequestException.deferred(
          "ERR value is out of range, value must between -2147483648 and 2147483647");
    } else if (database != 0) {
      throw BadRequestException.deferred("ERR DB index is out of range");
    }
    return answer(Replies.OK);
  }

  /** Handles {@code HELLO}. Changes the connection only if all arguments are valid. */
  private static RequestAction hello(Arguments words, ClientState client)
      throws BadRequestException {
    Protocol protocol = words.size() > 1 ? Protocol.of(version(words.get(1))) : client.protocol();
    Blob name = client.name();
    Blob user = null;
    Blob secret = null;
    for (int i = 2; i < words.size(); i++) {
      String option = words.keyword(i);
      if (option.equals("AUTH") && i + 2 < words.size()) {
        secret = words.get(i + 2);
        user = words.get(i + 1);
        i += 2;
      } else if (option.equals("SETNAME") && i + 1 < words.size()) {
        name = name(words.get(++i));
      } else {
        throw new BadRequestException(
            "ERR Syntax error in HELLO option '" + words.excerpt(i, Arguments.EXCERPT_BYTES) + "'");
      }
    }
    if (user != null && secret != null) {
      client.login().authenticate(user, secret);
    } else if (!client.login().isDone()) {
      throw new BadRequestException(
          "NOAUTH HELLO must be called with the client already authenticated, otherwise the HELLO"
              + " <proto> AUTH <user> <pass> option can be used to authenticate the client and"
              + " select the RESP protocol version at the same time");
    }
    client.setProtocol(protocol);
    client.rename(name);
    return answer(
        new Reply.Array(
            Kind.MAP,
            List.of(
                Reply.of("server"), Reply.of("redis"),
                Reply.of("version"), Reply.of(REDIS_VERSION),
                Reply.of("proto"), Reply.of(protocol.version()),
                Reply.of("id"), Reply.of(client.id()),
                Reply.of("mode"), Reply.of("standalone"),
                Reply.of("role"), Reply.of("master"),
                Reply.of("modules"), new Reply.Array(List.of()))));
  }

  private static long version(Blob word) throws BadRequestException {
    return Integers.parse(word)
        .orElseThrow(
            () ->
                new BadRequestException("ERR Protocol version is not an integer or out of range"));
  }

  private static RequestAction auth(Arguments words, ClientState client)
      throws BadRequestException {
    if (words.size() > 3) {
      throw Arguments.syntaxError();
    } else if (words.size() == 2) {
      client.login().authenticate(words.get(1));
    } else {
      client.login().authenticate(words.get(1), words.get(2));
    }
    return answer(Replies.OK);
  }

  private static Blob name(Blob wanted) throws BadRequestException {
    for (byte character : wanted.shared()) {
      if (character < '!' || character > '~') {
        throw new BadRequestException(
            "ERR Client names cannot contain spaces, newlines or special characters.");
      }
    }
    return wanted;
  }

  private static Subcommands clientSubcommands() {
    return new Subcommands("CLIENT")
        .with("ID", 2, (words, client) -> answer(Reply.of(client.id())))
        .with("GETNAME", 2, ClientCommands::getName)
        .with("SETNAME", 3, ClientCommands::setName)
        .with("SETINFO", 4, (words, client) -> answer(Replies.OK));
  }

  private static RequestAction getName(Arguments words, ClientState client) {
    return answer(client.name().size() == 0 ? Replies.NIL : new Reply.Bulk(client.name()));
  }

  private static RequestAction setName(Arguments words, ClientState client)
      throws BadRequestException {
    client.rename(name(words.get(2)));
    return answer(Replies.OK);
  }

  /** Handles {@code CONFIG GET}. A name that is no pattern is answered as the client spelt it. */
  private static RequestAction config(Arguments words, ClientState client) {
    Set<String> found = new LinkedHashSet<>();
    List<Reply> pairs = new ArrayList<>();
    for (Blob word : words.from(2)) {
      String pattern = word.toString().toLowerCase(Locale.ROOT);
      SETTINGS.forEach(
          (name, value) -> {
            if (Glob.matches(pattern, name) && found.add(name)) {
              pairs.add(pattern.equals(name) ? new Reply.Bulk(word) : Reply.of(name));
              pairs.add(Reply.of(value));
            }
          });
    }
    return answer(new Reply.Array(Kind.MAP, pairs));
  }

  private static RequestAction info(Arguments words, ClientState client) {
    Set<String> sections = new LinkedHashSet<>();
    words.from(1).forEach(word -> sections.add(word.toString().toLowerCase(Locale.ROOT)));
    boolean all = sections.removeAll(Set.of("all", "default", "everything"));
    return new RequestAction.DescribeServer(all ? Set.of() : sections);
  }

  static BadRequestException unknownSubcommand(String command, Arguments words) {
    return new BadRequestException(
        "ERR unknown subcommand or wrong number of arguments for '"
            + words.get(1)
            + "' of "
            + command);
  }
}
