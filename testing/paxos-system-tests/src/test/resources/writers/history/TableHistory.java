import io.github.multipaxos.*;
import io.github.multipaxos.client.RefusedException;
import io.github.multipaxos.client.member.ServiceMachine;
import io.github.multipaxos.replica.TableMachine;
import io.github.multipaxos.table.*;
import java.time.*;
import java.util.*;
import java.util.function.*;

/**
 * A seeded random history of tables. A command is the seed of its operations, and the machine notes
 * every answer, also in a command that is then undone. It uses only exported types, and only those
 * methods of Random whose results are specified.
 */
public class TableHistory extends TableMachine<TableHistory.State, Long, Map<String, TableHistory.Row>> {
  enum Colour { RED, GREEN, BLUE, AMBER }
  record Pair(String text, long number) {}
  record Wide(Colour colour, boolean flag, Pair pair, int small, LocalDate day, Instant time, UUID id) {}
  record Row(String text, List<Integer> list, Set<String> set, Map<String, Long> map, Optional<Colour> colour, byte[] bytes) {
    public String toString() { return text + list + set + map + colour.orElse(null) + Arrays.hashCode(bytes); }
  }
  record State(
      Table<String, Row> texts, Table<Integer, String> ints, Table<Long, Integer> longs, Table<Boolean, Row> flags,
      Table<UUID, Integer> ids, Table<Instant, Integer> times, Table<LocalDate, Integer> days, Table<Colour, Long> colours,
      Table<Pair, Integer> pairs, Table<Wide, Integer> wides, Table<Long, String> outbox, Cell<Row> row, Cell<Long> count,
      Deadlines<Pair> alarms, Deadlines<Long> expiries, Tokens keys, Tokens numbers) {}

  private static final int COMMANDS = 500;
  // UTF-8 and UTF-16 give the last three different orders.
  private static final String[] LETTERS = {"a", "b", "B", "\0", "\1", "a long common prefix/", "\u00ff", "\u0100", "\ud83d\ude00", "\ue000", "\uffff"};
  private static final long[] EDGES = {Long.MIN_VALUE, Long.MAX_VALUE, Integer.MIN_VALUE, Integer.MAX_VALUE, 1L << 32, -256, -1, 0, 1, 255};

  private final transient List<String> lines = new ArrayList<>();
  private transient Random random;

  public TableHistory() {
    onDue(State::alarms, (key, at) -> fire(key, key.number(), at));
    onDue(State::expiries, (key, at) -> fire(key, key, at));
    declareOutbox(State::outbox, State::keys);
  }

  /**
   * Runs a round, counted from 1, and returns its answers and digests.
   *
   * @param served calls this machine in transactions, and returns null for a command that is undone
   */
  public List<String> run(int round, ServiceMachine<Long, Map<String, Row>, ?> served) {
    lines.clear();
    Random seeds = new Random(0x414d053aL * round);
    Deque<Map<String, Row>> versions = new ArrayDeque<>();
    for (int slot = (round - 1) * COMMANDS + 1; slot <= round * COMMANDS; slot++) {
      Moment at = new Moment(slot, 1_700_000_000_000L + slot * 10);
      served.onTime(at);
      Map<String, Row> version = served.apply(seeds.nextLong(), at);
      if (version != null && slot % 10 == 0) versions.add(version);
      if (versions.size() > 3) note("an earlier version", versions::remove);
      lines.add("slot " + slot + (version == null ? " undone" : " done") + ", digest " + Long.toHexString(served.digest())
          + ", next deadline " + served.nextDeadlineMillis());
    }
    return List.copyOf(lines);
  }

  public Map<String, Row> apply(Long seed, Moment at) {
    random = new Random(seed);
    State s = state();
    if (at.slot() % COMMANDS == 1) { // enough rows for a tree of several levels
      for (int i = 0; i < 4500; i++) s.longs().put(at.slot() % 1000 == 1 ? i - 2000L : 2000L - i, i % 7);
      return s.texts();
    } else if (at.slot() == 700) { // more timers than fire before one command
      for (long i = 0; i < 1100; i++) s.expiries().schedule(i * 35 + 1, at.timeMillis() - i % 3);
      return s.texts();
    }
    for (int left = 1 + pick(6); left > 0; left--) {
      switch (pick(19)) {
        case 0, 1 -> use("texts", pick(3) == 0 ? s.texts().startingWith(text(2)) : s.texts(), () -> text(4), this::row);
        case 2 -> use("ints", s.ints(), () -> (int) number(), () -> text(2));
        case 3, 4 -> use("longs", s.longs(), this::number, () -> pick(7));
        case 5 -> use("flags", s.flags(), random::nextBoolean, this::row);
        case 6 -> use("ids", s.ids(), this::id, () -> pick(7));
        case 7 -> use("times", s.times(), this::time, () -> pick(7));
        case 8 -> use("days", s.days(), this::day, () -> pick(7));
        case 9 -> use("colours", s.colours(), this::colour, this::number);
        case 10, 11 -> use("pairs", pick(3) == 0 ? s.pairs().startingWith(text(1)) : s.pairs(), this::pair, () -> pick(7));
        case 12, 13 -> {
          Wide key = wide();
          Object[] prefix = Arrays.copyOf(new Object[] {key.colour(), key.flag(), key.pair(), key.small()}, 1 + pick(4));
          use("wides", pick(3) == 0 ? s.wides().startingWith(prefix) : s.wides(), this::wide, () -> pick(7));
        }
        case 14 -> { use("row", s.row(), row()); use("count", s.count(), number()); }
        case 15 -> use("alarms", s.alarms(), pair(), at);
        case 16 -> use("expiries", s.expiries(), pick(40) - 20L, at);
        case 17 -> {
          note("tokens", () -> List.of(s.numbers().last(), s.numbers().next(at, 1 + pick(3)), s.numbers().next(at)));
          note("outbox put", () -> s.outbox().put(pick(9) == 0 ? 1 : s.keys().next(at), text(2)));
          if (pick(9) == 0) s.outbox().headMap(s.keys().last()).clear();
          note("outbox", s::outbox);
        }
        default -> {
          String half = text(1) + "\ud83d";
          switch (pick(6)) {
            case 0 -> note("put half a pair", () -> s.texts().put(half, row()));
            case 1 -> note("find half a pair", () -> Arrays.asList(s.texts().get(half), s.texts().ceilingKey(half), s.texts().startingWith(half).size()));
            case 2 -> note("null key", () -> s.ints().get(null));
            case 3 -> note("null value", () -> s.ints().put(1, null));
            case 4 -> note("wrong key", () -> s.longs().get(1));
            default -> note("wrong prefix", () -> s.pairs().startingWith(1));
          }
        }
      }
    }
    switch (pick(16)) {
      case 0 -> throw new IllegalStateException("the history undoes this command");
      case 1 -> throw new RefusedException("refused");
      case 2 -> {
        List.of(s.texts(), s.longs(), s.pairs(), s.wides()).get(pick(4)).clear();
        s.longs().put(number(), 0);
        throw new RefusedException("refused after a clear");
      }
      default -> { return pick(2) == 0 ? s.texts() : s.texts().descendingMap().tailMap(text(2)); }
    }
  }

  private <K, V> void use(String name, Table<K, V> table, Supplier<K> keys, Supplier<V> values) {
    for (int depth = pick(3); depth > 0; depth--) {
      int kind = pick(7);
      K from = keyOf(table, keys);
      K to = keyOf(table, keys);
      try {
        table = switch (kind) {
          case 0 -> table.headMap(to, random.nextBoolean());
          case 1 -> table.tailMap(from, random.nextBoolean());
          case 2 -> table.subMap(from, random.nextBoolean(), to, random.nextBoolean());
          case 3 -> table.subMap(from, to);
          case 4 -> table.headMap(to);
          default -> table.descendingMap();
        };
        name += "." + List.of("head", "tail", "sub", "sub", "head", "descending", "descending").get(kind);
      } catch (IllegalArgumentException e) {
        name += ".rejected";
      }
    }
    Table<K, V> t = table;
    K key = keyOf(t, keys);
    V value = values.get();
    switch (pick(20)) {
      case 0, 1 -> note(name + " put", () -> t.put(key, value));
      case 2, 3, 4 -> note(name + " fill", () -> { for (int i = pick(40); i > 0; i--) t.put(keys.get(), values.get()); return t.size(); });
      case 5 -> note(name + " get", () -> Arrays.asList(t.containsKey(key), t.get(key)));
      case 6 -> note(name + " remove", () -> t.remove(key));
      case 7 -> note(name + " merge", () -> t.merge(key, value, (old, given) -> pick(2) == 0 ? null : given));
      case 8 -> note(name + " replace", () -> Arrays.asList(t.replace(key, value), t.putIfAbsent(key, value), t.computeIfAbsent(keys.get(), it -> value)));
      case 9 -> note(name + " neighbours", () -> Arrays.asList(t.lowerKey(key), t.floorEntry(key), t.ceilingKey(key), t.higherEntry(key)));
      case 10 -> note(name + " ends", () -> Arrays.asList(t.firstKey(), t.lastEntry()));
      case 11 -> note(name + " poll", () -> Arrays.asList(t.pollFirstEntry(), t.navigableKeySet().pollLast()));
      case 12 -> note(name + " size", () -> List.of(t.size(), t.isEmpty()));
      case 13 -> note(name + " rows", () -> t);
      case 14 -> note(name + " keys", () -> t.descendingKeySet().tailSet(key, false));
      case 15 -> note(name + " values", () -> t.values().stream().skip(pick(5)).limit(50).toList());
      case 16 -> note(name + " removeIf", () -> List.of(t.keySet().removeIf(it -> pick(9) == 0), t.size()));
      case 17 -> note(name + " clear", () -> { if (pick(4) == 0) t.clear(); return t.size(); });
      default -> note(name + " changes while iterating", () -> {
        List<String> seen = new ArrayList<>();
        for (var rows = t.entrySet().iterator(); rows.hasNext() && seen.size() < 12; ) {
          var row = rows.next();
          seen.add(show(row));
          K next = t.higherKey(row.getKey());
          switch (pick(8)) {
            case 0 -> rows.remove();
            case 1 -> row.setValue(value);
            case 2 -> { if (next != null) t.remove(next); }
            case 3 -> { if (next != null) t.put(next, value); }
            default -> {}
          }
        }
        return seen;
      });
    }
  }

  private <V> void use(String name, Cell<V> cell, V value) {
    note(name, () -> cell.get().orElse(null));
    if (pick(4) == 0) cell.clear(); else cell.set(value);
  }

  private <K> void use(String name, Deadlines<K> timers, K key, Moment at) {
    note(name, () -> List.of(timers.size(), timers.deadlineMillis(key).orElse(-1), timers.nextDeadlineMillis(), timers.parked(), timers.deadlinesMillis()));
    if (pick(4) == 0) note(name + " cancel", () -> timers.cancel(key));
    else timers.schedule(key, pick(20) == 0 ? -pick(3) : (at.timeMillis() / 500 + pick(5)) * 500); // many are equal
  }

  private void fire(Object key, long number, Moment at) {
    note("due", () -> key);
    state().count().set(state().numbers().next(at));
    if (number % 5 == 0) state().expiries().schedule(number + 1, at.timeMillis() + number % 2 * 100);
    if (number % 7 == 0) throw new RefusedException("the history parks this timer");
  }

  /** Notes an answer or the class of an exception, in ASCII. A long answer ends with its hash. */
  private void note(String what, Supplier<?> call) {
    String answer;
    try {
      answer = show(call.get());
    } catch (RuntimeException e) {
      Class<?> type = e.getClass();
      while (!type.getName().startsWith("java.")) type = type.getSuperclass();
      answer = type.getSimpleName();
    }
    StringBuilder line = new StringBuilder("  " + what + ": ");
    for (char c : answer.substring(0, Math.min(50, answer.length())).toCharArray()) {
      if (c >= ' ' && c <= '~') line.append(c); else line.append('<').append(Integer.toHexString(c)).append('>');
    }
    lines.add(line + (answer.length() > 50 ? "... " + answer.length() + " #" + Integer.toHexString(answer.hashCode()) : ""));
  }

  private static String show(Object answer) {
    if (answer instanceof Map<?, ?> map) return show(map.entrySet());
    if (answer instanceof Map.Entry<?, ?> row) return row.getKey() + "=" + row.getValue();
    if (!(answer instanceof Collection<?> all)) return String.valueOf(answer);
    StringJoiner text = new StringJoiner(", ", "[", "]");
    for (Object it : all) text.add(show(it));
    return text.toString();
  }

  /** Returns a key that the table has about half of the time. */
  private <K> K keyOf(Table<K, ?> table, Supplier<K> keys) {
    K key = keys.get();
    return pick(2) == 0 ? key : Objects.requireNonNullElse(table.ceilingKey(key), key);
  }

  private int pick(int bound) { return random.nextInt(bound); }
  private long edge() { return EDGES[pick(EDGES.length)]; }
  private long number() { return pick(5) == 0 ? edge() : pick(6000) - 3000; }
  private Colour colour() { return Colour.values()[pick(4)]; }
  private UUID id() { return new UUID(edge(), edge()); }
  private Instant time() { return pick(20) == 0 ? (pick(2) == 0 ? Instant.MIN : Instant.MAX) : Instant.ofEpochSecond((pick(41) - 20) * 999_999_999L, pick(4) * 333_333_333); }
  private LocalDate day() { return pick(20) == 0 ? (pick(2) == 0 ? LocalDate.MIN : LocalDate.MAX) : LocalDate.ofEpochDay((pick(201) - 100) * 9001L); }
  private Pair pair() { return new Pair(text(2), number()); }
  private Wide wide() { return new Wide(colour(), random.nextBoolean(), new Pair("\0".repeat(pick(2)), -pick(2)), -pick(2), LocalDate.ofEpochDay(-pick(2)), Instant.ofEpochSecond(0, -pick(2)), id()); }

  private String text(int letters) {
    StringBuilder text = new StringBuilder();
    for (int i = pick(letters + 1); i > 0; i--) text.append(LETTERS[pick(LETTERS.length)]);
    return text.toString();
  }

  private Row row() {
    Map<String, Long> map = new LinkedHashMap<>();
    for (int i = pick(4); i > 0; i--) map.put(text(1), number());
    byte[] bytes = new byte[pick(50) == 0 ? 5000 : pick(4)];
    Arrays.fill(bytes, (byte) pick(256));
    return new Row(text(2), List.of(pick(9), pick(9)), new LinkedHashSet<>(map.keySet()), map, pick(2) == 0 ? Optional.empty() : Optional.of(colour()), bytes);
  }
}
