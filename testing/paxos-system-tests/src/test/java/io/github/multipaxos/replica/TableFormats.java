package io.github.multipaxos.replica;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.multipaxos.Codec;
import io.github.multipaxos.Moment;
import io.github.multipaxos.PaxosException;
import io.github.multipaxos.Tokens;
import io.github.multipaxos.client.RefusedException;
import io.github.multipaxos.client.envelope.Keyed;
import io.github.multipaxos.client.envelope.Removal;
import io.github.multipaxos.client.logic.ApplyFailure;
import io.github.multipaxos.client.logic.TypedReply;
import io.github.multipaxos.codec.CborCodec;
import io.github.multipaxos.replica.bounds.LoneCalls;
import io.github.multipaxos.replica.keys.CommandForm;
import io.github.multipaxos.replica.run.ServedMachine;
import io.github.multipaxos.replica.transaction.Transactions;
import io.github.multipaxos.replica.types.MachineTypes;
import io.github.multipaxos.request.Command;
import io.github.multipaxos.session.OwningSessions;
import io.github.multipaxos.session.SessionLimits;
import io.github.multipaxos.session.SessionRequest;
import io.github.multipaxos.system.formats.Format;
import io.github.multipaxos.system.formats.Values;
import io.github.multipaxos.table.Table;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.math.BigDecimal;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.time.LocalDateTime;
import java.time.YearMonth;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;

/** What a {@link TableMachine} stores beyond the history of tables. */
public final class TableFormats {

  private static final Moment AT = new Moment(1, Values.TIME_MILLIS);
  private static final long RETENTION_MILLIS = 86_400_000;

  private static final byte[] TURN = {-4, 0, 0, 1, 2, 0, 0, 0, 7, 1};
  private static final byte[] TRIED_TURN = {
    -5, 0, 0, 1, 2, 0, 0, 0, 7, 1, 0, 0, 0, 0, 0, 0, 2, 3, 0, 0, 0, 0, 0, 0, 0, 9
  };

  private TableFormats() {}

  public static List<Format> all() {
    Codec<Object> commands = newTill().service().requests();
    Keyed keyed = new Keyed("Schlüssel", RETENTION_MILLIS, new Pay(5), null);
    return List.of(
        new Format("table-command")
            .mayGrow()
            .mayGrow()
            .example(
                "once",
                () -> commands.encode(keyed),
                bytes ->
                    assertThat((Keyed) commands.decode(ByteBuffer.wrap(bytes)))
                        .extracting(Keyed::key, Keyed::retentionMillis, Keyed::command)
                        .containsExactly("Schlüssel", RETENTION_MILLIS, new Pay(5)))
            .value("sent", commands, new Removal("receipts", Values.TIME_MILLIS * 1000))
            .value("sent-negative", commands, new Removal("receipts", -2))
            .computed("names", () -> text(String.join("\n", withoutQueries(commands.names()))))
            .computed("names-with-queries", () -> text(String.join("\n", commands.names()))),
        new Format("idempotency-keys")
            .example(
                "snapshot", () -> Values.bytesOf(usedTill(12).snapshot()), it -> repeat(it, 12))
            .computed("digest", () -> text(usedTill(12).digest())),
        new Format("key-rows")
            .example(
                "snapshot", () -> Values.bytesOf(usedTill(13).snapshot()), it -> repeat(it, 13))
            .computed("digest", () -> text(usedTill(13).digest()))
            .computed("forms", TableFormats::forms),
        new Format("key-log")
            .example(
                "snapshot", () -> Values.bytesOf(usedTill(15).snapshot()), it -> repeat(it, 15))
            .computed("digest", () -> text(usedTill(15).digest())),
        new Format("timer-turns")
            .example(
                "tick",
                () -> ticks().encode(ticks().decode(ByteBuffer.wrap(TURN))),
                it ->
                    assertThat(ticks().decode(ByteBuffer.wrap(it)))
                        .hasToString("Tick[timers=258, repeats=7, holdsBack=true]"))
            .example("held-back", TableFormats::heldBack, TableFormats::restoreHeldBack),
        new Format("tried-turn")
            .example(
                "tick",
                () -> ticks().encode(ticks().decode(ByteBuffer.wrap(TRIED_TURN))),
                it ->
                    assertThat(ticks().decode(ByteBuffer.wrap(it)))
                        .hasToString(
                            "Tick[timers=258, repeats=7, holdsBack=true, triedMillis=515, triedSlot=9]")),
        new Format("table-types")
            .mayGrow()
            .example("snapshot", () -> Values.bytesOf(filled().snapshot()), TableFormats::readRows)
            .computed("digest", () -> text(filled().digest())));
  }

  private static Codec<SessionRequest<String>> ticks() {
    return SessionRequest.codec(Codec.strings());
  }

  private static <C, R> OwningSessions<C, Object> inSessions(ServedMachine<?, C, R> till) {
    return new OwningSessions<>(till, till.service().replies(), SessionLimits.defaults());
  }

  private static byte[] heldBack() throws IOException {
    var till = newTill();
    till.parts().tables().timers().setHeldBack(true);
    return Values.bytesOf(inSessions(till).snapshot());
  }

  private static void restoreHeldBack(byte[] snapshot) throws IOException {
    var till = newTill();
    inSessions(till).restore(new ByteArrayInputStream(snapshot));
    assertThat(till.parts().tables().timers().isHeldBack()).isTrue();
  }

  /** Leaves out the facts that mark queries, which the library of level 11 ignores. */
  private static List<String> withoutQueries(Set<String> names) {
    return names.stream().filter(it -> !it.startsWith("meaning-quer")).toList();
  }

  private static byte[] text(Object value) {
    return value.toString().getBytes(StandardCharsets.UTF_8);
  }

  record Takings(Table<Long, Integer> receipts, Tokens ids) {}

  record Receipt(int number, int amount) {}

  record Pay(int amount) implements Command<Till, Receipt> {
    @Override
    public Receipt applyTo(Till till, Moment at) {
      if (amount < 1) {
        throw new RefusedException("pay more" + "!".repeat(-amount)).withCode("TOO_LITTLE");
      }
      till.state().receipts().put(till.state().ids().next(at), amount);
      return new Receipt(till.state().receipts().size(), amount);
    }
  }

  static final class Till extends TableMachine<Takings, Pay, Object> {
    Till() {
      declareOutbox(Takings::receipts, Takings::ids);
    }
  }

  @SuppressWarnings("unchecked") // it takes the library's commands too
  private static ServedMachine<?, Object, ?> newTill() {
    Till till = new Till();
    ServedMachine<?, ?, ?> served = new ServedMachine<>(till, MachineTypes.of(till));
    return (ServedMachine<?, Object, ?>) served;
  }

  /** Returns the result, or the code and the message of the failure. */
  private static String pay(ServedMachine<?, Object, ?> till, String key, int amount) {
    Codec<Object> codec = till.service().requests();
    byte[] logged = codec.encode(new Keyed(key, RETENTION_MILLIS, new Pay(amount), null));
    Object reply = till.apply(codec.decode(ByteBuffer.wrap(logged)), AT);
    RuntimeException failure = ApplyFailure.failureOf(reply);
    return failure == null
        ? ((TypedReply) reply).resultOf(new Pay(amount)).toString()
        : ((PaxosException) failure).code() + " " + failure.getMessage();
  }

  private static ServedMachine<?, Object, ?> usedTill(int level) {
    var till = newTill();
    Transactions.of((TableMachine<?, ?, ?>) till.machine())
        .calls()
        .attach(new LoneCalls(true, true, level >= 13, level >= 15), false);
    pay(till, "erased result", 5);
    pay(till, "erased refusal", 0);
    till.parts().tables().calls().onErasure();
    pay(till, "result", 7);
    pay(till, "refusal", 0);
    for (int i = 0; level >= 13 && i < 40; i++) {
      pay(till, "further " + i, i == 39 ? -300 : 0); // a second page, and a reply with its own row
    }
    return till;
  }

  record Mixed(
      List<Receipt> list, Map<Long, byte[]> map, double number, boolean flag, BigDecimal tagged) {}

  private static byte[] forms() {
    Mixed mixed =
        new Mixed(
            List.of(new Receipt(1, -70_000)),
            Map.of(5L, new byte[30]),
            0.1,
            true,
            new BigDecimal("1.5"));
    return text(CommandForm.of(ByteBuffer.wrap(CborCodec.of(Mixed.class).encode(mixed)), 7));
  }

  private static void repeat(byte[] snapshot, int level) throws IOException {
    var till = newTill();
    till.restore(new ByteArrayInputStream(snapshot));

    assertThat(pay(till, "erased result", 5)).startsWith("RESULT_LOST");
    assertThat(pay(till, "erased refusal", 0)).startsWith("TOO_LITTLE").doesNotContain("pay more");
    assertThat(pay(till, "result", 7)).isEqualTo("Receipt[number=2, amount=7]");
    assertThat(pay(till, "refusal", 0)).isEqualTo("TOO_LITTLE pay more");
    assertThat(pay(till, "result", 8)).startsWith("KEY_USED");
    assertThat(till.digest()).isEqualTo(usedTill(level).digest());
    if (level >= 13) {
      assertThat(pay(till, "further 39", -300)).endsWith("pay more" + "!".repeat(300));
    }
    long removalMillis = level >= 13 ? 2000 : 0; // Pages are removed by the second.
    till.onTime(new Moment(2, AT.timeMillis() + RETENTION_MILLIS + removalMillis));
    assertThat(pay(till, "result", 8)).isEqualTo("Receipt[number=3, amount=8]");
  }

  record Rate(YearMonth month, BigDecimal percent) {}

  record Sorted(SortedSet<String> set, NavigableMap<Integer, String> map) {}

  record Rows(
      Table<BigDecimal, String> decimals,
      Table<LocalDateTime, Integer> times,
      Table<YearMonth, Integer> months,
      Table<Rate, Sorted> rates) {}

  static final class Almanac extends TableMachine<Rows, String, Integer> {
    @Override
    public Integer apply(String command, Moment at) {
      for (String decimal : List.of("100", "1.50", "0.00", "-2.5", "12345678901234567890.1")) {
        state().decimals().put(new BigDecimal(decimal), decimal);
      }
      state().times().put(LocalDateTime.parse("2024-02-29T23:59:59.000000001"), 1);
      state().times().put(LocalDateTime.parse("1969-12-31T00:00"), 2);
      state().months().put(YearMonth.of(2024, 2), 1);
      state().months().put(YearMonth.of(-1, 12), 2);
      Sorted row = new Sorted(new TreeSet<>(), new TreeMap<>());
      row.set().addAll(List.of("aa", "b"));
      row.map().put(-1, "less");
      row.map().put(1, "more");
      state().rates().put(new Rate(YearMonth.of(2024, 2), new BigDecimal("2.50")), row);
      return 0;
    }
  }

  private static Almanac filled() {
    Almanac almanac = new Almanac();
    almanac.apply("fill", AT);
    return almanac;
  }

  private static void readRows(byte[] snapshot) throws IOException {
    Almanac almanac = new Almanac();
    almanac.restore(new ByteArrayInputStream(snapshot));

    Rows rows = almanac.state();
    assertThat(rows.decimals().keySet())
        .map(BigDecimal::toPlainString)
        .containsExactly("-2.5", "0", "1.5", "100", "12345678901234567890.1");
    assertThat(rows.times().toString())
        .isEqualTo("{1969-12-31T00:00=2, 2024-02-29T23:59:59.000000001=1}");
    assertThat(rows.months().toString()).isEqualTo("{-0001-12=2, 2024-02=1}");
    assertThat(rows.rates().toString())
        .isEqualTo("{Rate[month=2024-02, percent=2.5]=Sorted[set=[aa, b], map={-1=less, 1=more}]}");
    assertThat(almanac.digest()).isEqualTo(filled().digest());
  }
}
