package io.github.multipaxos.replica.simulation;

import io.github.multipaxos.Moment;
import io.github.multipaxos.replica.simulation.shop.Meter;
import io.github.multipaxos.replica.simulation.shop.Requests;
import io.github.multipaxos.replica.simulation.shop.Requests.Booking;
import io.github.multipaxos.replica.simulation.shop.Requests.Changed;
import io.github.multipaxos.replica.simulation.shop.Requests.Order;
import io.github.multipaxos.replica.simulation.shop.Requests.Statement;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.UUID;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * The shop on plain maps. It takes the calls in the order of the log, knows neither releases nor
 * migrations, and shares no code with the shop or the library.
 */
final class Model {

  /** The outcome of a command that has changed nothing. */
  record Failure(String code) {}

  /** The outcome of a command whose key belongs to another. */
  static final Failure OTHER_COMMAND = new Failure("KEY_USED");

  private static final Statement NOBODY = new Statement(0, "", "", "", List.of(0, 0), 0);

  private record KeyUse(Order order, Object outcome, long untilMillis) {}

  private record Period(long millis, long dueMillis) {}

  /** The statements of each customer, by the slots whose calls have named that customer. */
  private final Map<String, NavigableMap<Long, Statement>> customers = new LinkedHashMap<>();

  private final Map<String, String> owners = new HashMap<>();
  private final Map<String, Long> holdDeadlines = new HashMap<>();
  private final Map<String, Period> periods = new HashMap<>();
  private final Map<Object, String> seats = new HashMap<>();
  private final Map<String, KeyUse> keys = new HashMap<>();
  private final NavigableMap<Long, Integer> documents = new TreeMap<>();
  private final Map<Long, Long> uploadSlots = new HashMap<>();
  private final Map<Long, Integer> drafts = new HashMap<>();

  /** The size of all drafts, by the slots that have changed it. */
  private final NavigableMap<Long, Integer> draftBytes = new TreeMap<>(Map.of(0L, 0));

  private final NavigableMap<Long, List<Changed>> events = new TreeMap<>();
  private final List<Booking> bookings = new ArrayList<>();
  private final Map<String, Long> deletedNotes = new HashMap<>();
  private final JobModel jobs = new JobModel(documents, bookings);

  Statement statementOf(String name, long slot) {
    var last = customers.getOrDefault(name, Collections.emptyNavigableMap()).floorEntry(slot);
    return last == null ? NOBODY : last.getValue();
  }

  Set<String> names() {
    return customers.keySet();
  }

  /** Returns the last slot with a call that has named a customer, even if it has failed. */
  long lastSlotOf(String name) {
    return customers.get(name).lastKey();
  }

  /** Returns the answer to a query that has seen a slot. */
  Object answer(Object query, long slot) {
    return switch (query) {
      case Requests.Show it -> statementOf(it.name(), slot);
      case Requests.InRegion it -> inRegion(it.letter(), slot);
      case Requests.Survey _ -> draftBytes.floorEntry(slot).getValue();
      case Requests.ShowTerms _, Requests.Retyped.ShowTerms _ -> new Requests.Terms(7);
      default -> throw new IllegalArgumentException("the model lacks the query " + query);
    };
  }

  private List<String> inRegion(String letter, long slot) {
    if (names().stream()
        .map(it -> statementOf(it, slot))
        .anyMatch(it -> !it.mail().isEmpty() && it.city().isEmpty())) {
      return Requests.InRegion.INCOMPLETE;
    }
    return names().stream()
        .filter(it -> statementOf(it, slot).city().startsWith(letter))
        .sorted()
        .toList();
  }

  /** Returns the lengths of those present documents that were uploaded through a slot. */
  NavigableMap<Long, Integer> documentsThrough(long slot) {
    NavigableMap<Long, Integer> lengths = new TreeMap<>(documents);
    lengths.keySet().removeIf(it -> uploadSlots.get(it) > slot);
    return lengths;
  }

  /** Returns the deadline of the next timer. A reminder without a period has none. */
  long firstDeadlineMillis() {
    return Stream.of(
            holdDeadlines.values().stream(),
            periods.values().stream().filter(it -> it.millis > 0).map(Period::dueMillis),
            jobs.deadlines())
        .flatMap(it -> it)
        .reduce(Long.MAX_VALUE, Math::min);
  }

  boolean hasJobs() {
    return !jobs.isEmpty();
  }

  int seats() {
    return seats.size();
  }

  List<String> remindedNames() {
    return periods.keySet().stream().sorted().toList();
  }

  /** Returns the notes that were removed or replaced, with the slots that have done so. */
  Map<String, Long> deletedNotes() {
    return deletedNotes;
  }

  /** Returns the outcome of a key, if its first use was this command. */
  Optional<Object> outcomeOf(String key, Order order) {
    return Optional.ofNullable(keys.get(key))
        .filter(it -> it.order.equals(order))
        .map(KeyUse::outcome);
  }

  NavigableMap<Long, List<Changed>> events() {
    return events;
  }

  /** Returns all rows that the outbox has ever had. */
  List<Booking> bookings() {
    return bookings;
  }

  /** Returns the outcome of a command with an idempotency key. */
  Object apply(String key, long retentionMillis, Order order, Object session, Moment at) {
    KeyUse first = keys.get(key);
    if (first != null && at.timeMillis() < first.untilMillis) {
      return first.order.equals(order) ? first.outcome : OTHER_COMMAND;
    }
    Object outcome = apply(order, session, at);
    keys.put(key, new KeyUse(order, outcome, at.timeMillis() + retentionMillis));
    return outcome;
  }

  /** Returns the result of a command, or its {@link Failure}. */
  Object apply(Order order, Object session, Moment at) {
    if (order instanceof Requests.Register it) {
      return register(it, at);
    } else if (order instanceof Requests.Close it) {
      Statement was = touch(it.name(), at);
      put(it.name(), new Statement(0, "", "", "", was.held(), was.reminded()), at);
      owners.remove(was.mail());
      return was.note();
    } else if (order instanceof Requests.Hold it) {
      holdDeadlines.put(it.name() + "/" + it.article(), sum(at.timeMillis(), it.millis()));
      return changeHeld(it.name(), it.article(), count -> count + 1, at);
    } else if (order instanceof Requests.Remind it) {
      periods.compute(
          it.name(),
          (name, was) ->
              it.periodMillis().map(by -> new Period(by, sum(at.timeMillis(), by))).orElse(null));
      return touch(it.name(), at).reminded();
    } else if (order instanceof Requests.Upload it) {
      for (long key = it.firstKey(); key < it.firstKey() + it.count(); key++) {
        documents.put(key, it.length());
        uploadSlots.put(key, at.slot());
      }
      return documents.size();
    } else if (order instanceof Requests.Discard it) {
      IntStream.range(0, it.count()).forEach(i -> documents.pollFirstEntry());
      return documents.size();
    } else if (order instanceof Requests.Edit it) {
      int before = Objects.requireNonNullElse(drafts.put(it.draft(), it.length()), 0);
      draftBytes.put(at.slot(), draftBytes.lastEntry().getValue() + it.length() - before);
      return before;
    } else if (order instanceof Requests.Assign it) {
      return jobs.assign(it, at.timeMillis());
    } else if (order instanceof Requests.Resume) {
      return jobs.resume(at.timeMillis());
    } else if (order instanceof Requests.Claim it) {
      return seats.putIfAbsent(session, it.name()) == null;
    } else if (order instanceof Requests.Ping it) {
      return it.id();
    } else if (order instanceof Requests.Ticket it) {
      return new UUID(it.id(), 0);
    }
    Payments payments = new Payments(at);
    Object outcome = payments.make(order);
    if (!(outcome instanceof Failure)) {
      payments.commit();
    }
    return outcome;
  }

  private Object register(Requests.Register order, Moment at) {
    Statement was = touch(order.name(), at);
    if (!owners.getOrDefault(order.mail(), order.name()).equals(order.name())) {
      return new Failure("DUPLICATE");
    }
    owners.remove(was.mail());
    owners.put(order.mail(), order.name());
    put(
        order.name(),
        new Statement(
            was.cents(), order.mail(), order.city(), order.note(), was.held(), was.reminded()),
        at);
    return was.mail().isEmpty();
  }

  /** Returns false if the timer does not exist, or is not due. */
  boolean fire(Meter.Timer kind, Object key, Moment at) {
    return switch (kind) {
      case HOLD -> {
        Long deadline = holdDeadlines.remove((String) key);
        String[] parts = ((String) key).split("/", 2);
        changeHeld(parts[0], parts[1], count -> 0, at);
        yield deadline != null && deadline <= at.timeMillis();
      }
      case REMINDER -> remind((String) key, at);
      case JOB -> jobs.fire((Map.Entry<?, ?>) key, at.timeMillis());
      case SEAT -> {
        String name = seats.remove(key);
        bookings.add(new Booking(name, 0));
        yield name != null;
      }
    };
  }

  private boolean remind(String name, Moment at) {
    Period period = periods.get(name);
    if (period == null || period.dueMillis > at.timeMillis()) {
      return false;
    }
    periods.put(name, new Period(period.millis, sum(period.dueMillis, period.millis)));
    Statement was = statementOf(name, at.slot());
    put(name, with(was, was.cents(), was.held(), was.reminded() + 1), at);
    return true;
  }

  private static long sum(long millis, long more) {
    return millis + more < 0 ? Long.MAX_VALUE : millis + more;
  }

  private int changeHeld(String name, String article, UnaryOperator<Integer> change, Moment at) {
    Statement was = statementOf(name, at.slot());
    List<Integer> held = new ArrayList<>(was.held());
    int index = Requests.ARTICLES.indexOf(article);
    held.set(index, change.apply(held.get(index)));
    put(name, with(was, was.cents(), held, was.reminded()), at);
    return held.get(index);
  }

  private static Statement with(Statement was, long cents, List<Integer> held, long reminded) {
    return new Statement(cents, was.mail(), was.city(), was.note(), held, reminded);
  }

  private Statement touch(String name, Moment at) {
    Statement was = statementOf(name, at.slot());
    put(name, was, at);
    return was;
  }

  private void put(String name, Statement statement, Moment at) {
    String note = statementOf(name, at.slot()).note();
    if (!note.equals(statement.note())) {
      deletedNotes.put(note, at.slot());
    }
    customers.computeIfAbsent(name, any -> new TreeMap<>()).put(at.slot(), statement);
  }

  /** The bookings of one command, which take effect together. */
  private final class Payments {
    private final Moment at;
    private final List<Booking> made = new ArrayList<>();

    Payments(Moment at) {
      this.at = at;
    }

    Object make(Order order) {
      if (order instanceof Requests.Deposit it) {
        return book(it.name(), it.amount(), 1);
      } else if (order instanceof Requests.Withdraw it) {
        return book(it.name(), it.amount(), -1);
      } else if (order instanceof Requests.Transfer it) {
        touch(it.from(), at);
        Object credit = book(it.to(), it.amount(), 1);
        long fee = at.commandVersion() >= 2 ? 1 : 0;
        return credit instanceof Failure ? credit : book(it.from(), it.amount() + fee, -1);
      }
      int succeeded = 0;
      for (Requests.Transfer part : ((Requests.Payroll) order).parts()) {
        int before = made.size();
        if (!(make(part) instanceof Failure failure)) {
          succeeded++;
        } else if (failure.code.equals("APPLY_FAILED")) {
          return failure;
        } else {
          made.subList(before, made.size()).clear();
        }
      }
      return succeeded;
    }

    private Object book(String name, long amount, int sign) {
      long cents = touch(name, at).cents();
      for (Booking earlier : made) {
        cents += earlier.name().equals(name) ? earlier.amount() : 0;
      }
      if (amount <= 0) {
        return new Failure("BAD_AMOUNT");
      } else if (cents + sign * amount < 0) {
        return new Failure(sign < 0 ? "NO_FUNDS" : "APPLY_FAILED");
      }
      made.add(new Booking(name, sign * amount));
      return cents + sign * amount;
    }

    void commit() {
      for (Booking booking : made) {
        Statement was = statementOf(booking.name(), at.slot());
        long cents = was.cents() + booking.amount();
        put(booking.name(), with(was, cents, was.held(), was.reminded()), at);
        events
            .computeIfAbsent(at.slot(), any -> new ArrayList<>())
            .add(new Changed(booking.name(), cents));
        bookings.add(booking);
      }
    }
  }
}
