package io.github.multipaxos.system.formats;

import static io.github.multipaxos.system.formats.Values.TIME_MILLIS;
import static org.assertj.core.api.Assertions.assertThat;

import io.github.multipaxos.Codec;
import io.github.multipaxos.Moment;
import io.github.multipaxos.examples.kv.store.Batch;
import io.github.multipaxos.examples.kv.store.Blob;
import io.github.multipaxos.examples.kv.store.KvCodec;
import io.github.multipaxos.examples.kv.store.KvCommand;
import io.github.multipaxos.examples.kv.store.KvSessions;
import io.github.multipaxos.examples.kv.store.KvStateMachine;
import io.github.multipaxos.examples.kv.store.Query;
import io.github.multipaxos.examples.kv.store.Reply;
import io.github.multipaxos.examples.kv.store.ReplyCodec;
import io.github.multipaxos.examples.kv.store.TimeCommand;
import io.github.multipaxos.examples.kv.store.Transaction;
import io.github.multipaxos.examples.kv.store.Update;
import io.github.multipaxos.examples.kv.store.Update.Condition;
import io.github.multipaxos.node.state.NodeFormats;
import io.github.multipaxos.session.SessionCommand;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** The commands, replies, snapshot and hashes of the key-value server. */
final class KvFormats {

  private static final Moment NOW = new Moment(40, TIME_MILLIS);
  private static final Blob KEY = Blob.utf8("key");
  private static final Blob COUNT = Blob.utf8("count");
  private static final Blob GONE = Blob.utf8("gone");
  private static final Blob TEXT = Blob.utf8("text");
  private static final Blob BINARY = Blob.wrap(Values.pattern(300));

  private KvFormats() {}

  static List<Format> all() {
    Format commands =
        new Format("kv-command", Format.number(KvCodec.class, "VERSION"))
            .mayGrow()
            .covering(KvCommand.class)
            .covering(Format.beside(KvCodec.class, "Opcode"));
    Format hashes =
        new Format("kv-hash", new KvStateMachine().digestVersion(), NodeFormats.HASH_VERSION)
            .mayGrow();
    commands()
        .forEach(
            (name, command) -> {
              commands.value(name, new KvCodec(), command).containing(command.opcode());
              hashes.computed(name, () -> hashesAfter(command));
            });
    return List.of(commands, replies(), snapshot(), hashes);
  }

  private static Map<String, KvCommand> commands() {
    Map<String, KvCommand> named = new LinkedHashMap<>();
    for (Condition condition : Condition.values()) {
      named.put("Set-" + condition.name(), new Update.Set(KEY, TEXT, condition, 70_000));
    }
    Batch batch = new Batch(List.of(new Update.Add(COUNT, 1), new Query.Get(GONE)));
    List.of(
            new Update.Delete(List.of(KEY, GONE)),
            new Update.Add(COUNT, -50),
            new Update.Append(KEY, TEXT),
            Update.SetMany.of(List.of(KEY, TEXT, BINARY, COUNT)),
            new Update.GetSet(KEY, TEXT),
            new Update.CompareAndSwap(KEY, BINARY, TEXT),
            new Update.Flush(),
            new TimeCommand.Expire(COUNT, 80_000),
            new TimeCommand.Persist(KEY),
            new TimeCommand.TimeToLive(KEY, 1000),
            new TimeCommand.Advance(),
            new Query.Get(KEY),
            new Query.GetMany(List.of(KEY, GONE)),
            new Query.Exists(List.of(KEY, GONE)),
            new Query.Length(KEY),
            new Query.Size(),
            new Query.Version(),
            batch,
            new Transaction(List.of(new Transaction.Watch(List.of(KEY, GONE), 4)), batch))
        .forEach(command -> named.put(command.getClass().getSimpleName(), command));
    return named;
  }

  /** Sessions keep replies in their snapshot. */
  private static Format replies() {
    ReplyCodec codec = new ReplyCodec();
    Format format =
        new Format("kv-reply", Format.number(ReplyCodec.class, "VERSION"))
            .mayGrow()
            .covering(Reply.class)
            .values(
                codec,
                new Reply.Status("OK"),
                new Reply.Error("ERR no"),
                new Reply.Number(-50),
                new Reply.Bulk(BINARY),
                new Reply.Text("a line"),
                new Reply.Absent())
            .value("Bulk-nil", codec, new Reply.Bulk(null));
    for (Reply.Array.Kind kind : Reply.Array.Kind.values()) {
      format.value(
          "Array-" + kind.name(),
          codec,
          new Reply.Array(kind, List.of(Reply.of("a"), Reply.of(1))));
    }
    return format;
  }

  private static Format snapshot() {
    int number = Format.number(Format.beside(KvCodec.class, "KeySpace"), "FORMAT");
    return new Format("kv-snapshot", number)
        .example("keys", () -> Values.bytesOf(filled().snapshot()), KvFormats::continues);
  }

  /** Returns a key that expires, one that does not, and one that was removed in version 4. */
  private static KvStateMachine filled() {
    KvStateMachine machine = new KvStateMachine();
    machine.apply(new Update.Set(KEY, BINARY, Condition.NONE, 60_000), NOW);
    machine.apply(new Update.Add(COUNT, 8), NOW);
    machine.apply(new Update.Append(GONE, TEXT), NOW);
    machine.apply(new Update.Delete(List.of(GONE)), NOW);
    return machine;
  }

  private static void continues(byte[] snapshot) throws IOException {
    KvStateMachine machine = new KvStateMachine();
    machine.restore(new ByteArrayInputStream(snapshot));

    List<KvCommand> questions =
        List.of(
            new Query.Size(),
            new Query.Version(),
            new Query.Get(KEY),
            new Query.Get(COUNT),
            new TimeCommand.TimeToLive(KEY, 1),
            new TimeCommand.TimeToLive(COUNT, 1),
            watching(COUNT, 1),
            watching(COUNT, 2),
            watching(GONE, 3),
            watching(GONE, 4));
    Reply changed = new Reply.Absent();
    Reply unchanged = new Reply.Array(List.of());
    assertThat(questions.stream().map(it -> machine.apply(it, NOW)))
        .containsExactly(
            Reply.of(2),
            Reply.of(4),
            new Reply.Bulk(BINARY),
            Reply.of("8"),
            Reply.of(60_000),
            Reply.of(-1),
            changed,
            unchanged,
            changed,
            unchanged);
  }

  private static KvCommand watching(Blob key, long version) {
    return new Transaction(
        List.of(new Transaction.Watch(List.of(key), version)), new Batch(List.of()));
  }

  /** Returns what replicas compare after a command: the hash of its result, and the digest. */
  private static byte[] hashesAfter(KvCommand command) throws IOException {
    var sessions = KvSessions.around(filled());
    byte[] result =
        NodeFormats.hashesOf(List.of(sessions.apply(new SessionCommand.Plain<>(command), NOW)));
    return Values.bytesOf(
        out -> {
          out.write(result);
          out.write(Codec.longs().encode(sessions.digest()));
        });
  }
}
