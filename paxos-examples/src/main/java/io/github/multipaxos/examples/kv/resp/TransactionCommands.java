package io.github.multipaxos.examples.kv.resp;

import io.github.multipaxos.examples.kv.resp.RedisCommand.Effect;
import io.github.multipaxos.examples.kv.resp.RedisCommand.Keys;
import io.github.multipaxos.examples.kv.store.Replies;
import io.github.multipaxos.examples.kv.store.Reply;
import java.util.List;

/** The commands that start, execute and discard transactions, and that watch keys. */
final class TransactionCommands {

  private TransactionCommands() {}

  static List<RedisCommand> all() {
    return List.of(
        own("multi", 1, Keys.NONE, TransactionCommands::multi),
        own("exec", 1, Keys.NONE, TransactionCommands::exec),
        own("discard", 1, Keys.NONE, TransactionCommands::discard),
        own("watch", -2, Keys.ALL, TransactionCommands::watch),
        own("unwatch", 1, Keys.NONE, TransactionCommands::unwatch));
  }

  private static RedisCommand own(String name, int arity, Keys keys, RedisCommand.Parser parser) {
    return new RedisCommand(name, arity, keys, Effect.CONTROL, parser);
  }

  /** Returns an error that leaves the open transaction intact. */
  private static RequestAction misplaced(String error) {
    return new RequestAction.ReplyNow(new Reply.Error(error));
  }

  private static RequestAction multi(Arguments words, ClientState client) {
    if (client.transaction().isOpen()) {
      return misplaced("ERR MULTI calls can not be nested");
    }
    client.transaction().open();
    return new RequestAction.ReplyNow(Replies.OK);
  }

  private static RequestAction exec(Arguments words, ClientState client)
      throws BadRequestException {
    return client.transaction().execute();
  }

  private static RequestAction discard(Arguments words, ClientState client)
      throws BadRequestException {
    client.transaction().discard();
    return new RequestAction.ReplyNow(Replies.OK);
  }

  private static RequestAction watch(Arguments words, ClientState client)
      throws BadRequestException {
    if (client.transaction().isOpen()) {
      return misplaced("ERR WATCH inside MULTI is not allowed");
    }
    return new RequestAction.StartWatch(client.transaction().watch(words.from(1), words.bytes()));
  }

  private static RequestAction unwatch(Arguments words, ClientState client)
      throws BadRequestException {
    if (client.transaction().isOpen()) {
      client.transaction().queue(Replies.OK, words.bytes()); // EXEC checks the keys first
      return new RequestAction.ReplyNow(CommandTable.QUEUED);
    }
    client.transaction().reset();
    return new RequestAction.ReplyNow(Replies.OK);
  }
}
