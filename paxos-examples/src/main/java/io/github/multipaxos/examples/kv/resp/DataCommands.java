package io.github.multipaxos.examples.kv.resp;

import io.github.multipaxos.examples.kv.resp.RedisCommand.Effect;
import io.github.multipaxos.examples.kv.resp.RedisCommand.Keys;
import io.github.multipaxos.examples.kv.resp.RequestAction.UseStore;
import io.github.multipaxos.examples.kv.store.Blob;
import io.github.multipaxos.examples.kv.store.KvCommand;
import io.github.multipaxos.examples.kv.store.Query;
import io.github.multipaxos.examples.kv.store.TimeCommand;
import io.github.multipaxos.examples.kv.store.Update;
import io.github.multipaxos.examples.kv.store.Update.Condition;
import java.util.List;

/** The commands about keys and values: the string commands of Redis, and {@code CAS}. */
final class DataCommands {

  private static final long SECOND_MILLIS = 1000;

  // Redis would apply a command with one of these options, so a transaction must not go on without.
  private static final List<String> MISSING_SET_OPTIONS = List.of("GET", "KEEPTTL", "EXAT", "PXAT");
  private static final List<String> MISSING_EXPIRE_OPTIONS = List.of("NX", "XX", "GT", "LT");

  private DataCommands() {}

  /** Converts a request into a replicated command. */
  @FunctionalInterface
  private interface Parse {
    KvCommand from(Arguments arguments) throws BadRequestException;
  }

  static List<RedisCommand> all() {
    return List.of(
        reads("get", 2, Keys.FIRST, words -> new Query.Get(words.get(1))),
        reads("mget", -2, Keys.ALL, words -> new Query.GetMany(words.from(1))),
        reads("exists", -2, Keys.ALL, words -> new Query.Exists(words.from(1))),
        reads("strlen", 2, Keys.FIRST, words -> new Query.Length(words.get(1))),
        reads("dbsize", 1, Keys.NONE, words -> new Query.Size()),
        writes("set", -3, Keys.FIRST, DataCommands::set),
        writes("mset", -3, Keys.ALTERNATE, DataCommands::mset),
        writes("getset", 3, Keys.FIRST, w -> new Update.GetSet(w.get(1), w.get(2))),
        writes("append", 3, Keys.FIRST, w -> new Update.Append(w.get(1), w.get(2))),
        writes("cas", 4, Keys.FIRST, w -> new Update.CompareAndSwap(w.get(1), w.get(2), w.get(3))),
        writes("incr", 2, Keys.FIRST, words -> new Update.Add(words.get(1), 1)),
        writes("decr", 2, Keys.FIRST, words -> new Update.Add(words.get(1), -1)),
        writes("incrby", 3, Keys.FIRST, w -> new Update.Add(w.get(1), w.number(2))),
        writes("del", -2, Keys.ALL, words -> new Update.Delete(words.from(1))),
        writes("flushall", -1, Keys.NONE, DataCommands::flush),
        writes("expire", -3, Keys.FIRST, DataCommands::expire),
        writes("persist", 2, Keys.FIRST, words -> new TimeCommand.Persist(words.get(1))),
        reads("ttl", 2, Keys.FIRST, words -> new TimeCommand.TimeToLive(words.get(1), 1000)),
        reads("pttl", 2, Keys.FIRST, words -> new TimeCommand.TimeToLive(words.get(1), 1)));
  }

  private static RedisCommand reads(String name, int arity, Keys keys, Parse parse) {
    return data(name, arity, keys, Effect.READ, parse);
  }

  private static RedisCommand writes(String name, int arity, Keys keys, Parse parse) {
    return data(name, arity, keys, Effect.WRITE, parse);
  }

  private static RedisCommand data(String name, int arity, Keys keys, Effect effect, Parse parse) {
    return new RedisCommand(
        name,
        arity,
        keys,
        effect,
        (words, client) -> {
          if (words.from(1).stream().anyMatch(word -> word.size() > Update.MAX_VALUE_BYTES)) {
            throw new BadRequestException(Update.TOO_LONG.text());
          }
          return new UseStore(parse.from(words));
        });
  }

  private static KvCommand set(Arguments words) throws BadRequestException {
    Condition condition = Condition.NONE;
    String unit = "";
    int time = 0; // if an option is repeated, only its last time is parsed
    for (int i = 3; i < words.size(); i++) {
      String option = words.keyword(i);
      boolean isUnit = option.equals("EX") || option.equals("PX");
      if (condition != Condition.IF_PRESENT && option.equals("NX")) {
        condition = Condition.IF_ABSENT;
      } else if (condition != Condition.IF_ABSENT && option.equals("XX")) {
        condition = Condition.IF_PRESENT;
      } else if (isUnit && (time == 0 || unit.equals(option)) && i + 1 < words.size()) {
        unit = option;
        time = ++i;
      } else if (MISSING_SET_OPTIONS.contains(option)) {
        throw new BadRequestException(
            Arguments.SYNTAX_ERROR + ": this server has SET with NX, XX, EX and PX, not " + option);
      } else {
        throw Arguments.syntaxError();
      }
    }
    long ttlMillis = time == 0 ? 0 : ttl(words, time, unit.equals("EX") ? SECOND_MILLIS : 1);
    return new Update.Set(words.get(1), words.get(2), condition, ttlMillis);
  }

  private static long ttl(Arguments words, int index, long unitMillis) throws BadRequestException {
    long millis = words.millis(index, unitMillis, "set");
    if (millis <= 0) {
      throw Arguments.invalidTime("set");
    }
    return millis;
  }

  private static KvCommand mset(Arguments words) throws BadRequestException {
    List<Blob> keysAndValues = words.from(1);
    if (keysAndValues.size() % 2 != 0) {
      throw RedisCommand.wrongNumber("mset");
    }
    return Update.SetMany.of(keysAndValues);
  }

  private static KvCommand expire(Arguments words) throws BadRequestException {
    if (words.size() > 3) {
      String error = "ERR Unsupported option " + words.excerpt(3, Arguments.EXCERPT_BYTES);
      throw MISSING_EXPIRE_OPTIONS.contains(words.keyword(3))
          ? new BadRequestException(error)
          : BadRequestException.deferred(error);
    }
    return new TimeCommand.Expire(words.get(1), words.millis(2, SECOND_MILLIS, "expire"));
  }

  /** Accepts the {@code SYNC} and {@code ASYNC} options of Redis, which have no effect here. */
  private static KvCommand flush(Arguments words) throws BadRequestException {
    boolean plain = words.size() == 1;
    boolean hinted = words.size() == 2 && List.of("SYNC", "ASYNC").contains(words.keyword(1));
    if (!plain && !hinted) {
      throw Arguments.syntaxError();
    }
    return new Update.Flush();
  }
}
