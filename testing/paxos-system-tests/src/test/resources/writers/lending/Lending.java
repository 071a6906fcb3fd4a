import io.github.multipaxos.*;
import io.github.multipaxos.client.RefusedException;
import io.github.multipaxos.replica.RecordMachine;
import io.github.multipaxos.session.SessionId;
import java.math.BigDecimal;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.*;

/** The state machine of the sample e21705e9/directories/fleet.zip: a library that lends books. */
public class Lending extends RecordMachine<Lending.State, Lending.Command, String> {
  public enum Kind { NOVEL, ATLAS }

  public record Book(UUID id, String title, Kind kind, BigDecimal fee, Optional<String> note,
      List<Instant> loans, Map<String, Integer> borrowers) {}

  public record State(Map<String, Book> books, SortedMap<Long, String> byToken, Set<String> readers,
      List<String> journal, Map<String, SessionId> reserved, Timers<String> due, Tokens tokens,
      long changes) {}

  public sealed interface Command {}
  public record Add(String key) implements Command {}
  public record Lend(String key, String reader, long millis) implements Command {}
  public record Drop(String key) implements Command {}

  /** Reserves a book until the session ends. */
  public record Reserve(String key) implements Command {}

  public Lending() {
    super(new State(Map.of(), new TreeMap<>(), Set.of(), List.of(), Map.of(), new Timers<>(), new Tokens(), 0));
  }

  public String name() { return "lending"; }

  public String apply(Command command, Moment at) {
    State s = state();
    if (command instanceof Add it) {
      int number = s.byToken().size();
      s.books().put(it.key(), new Book(
          UUID.nameUUIDFromBytes(it.key().getBytes(StandardCharsets.UTF_8)), "\u00dcber " + it.key(),
          Kind.values()[number % 2], new BigDecimal("1.50"),
          number % 3 == 0 ? Optional.of("worn") : Optional.empty(), new ArrayList<>(), new LinkedHashMap<>()));
      s.byToken().put(s.tokens().next(at), it.key());
    } else if (command instanceof Lend it && s.books().containsKey(it.key())) {
      Book book = s.books().get(it.key());
      book.loans().add(Instant.ofEpochMilli(at.timeMillis()));
      book.borrowers().merge(it.reader(), 1, Integer::sum);
      s.readers().add(it.reader());
      s.journal().add(it.reader() + " has " + it.key());
      s.due().schedule(it.key(), at.timeMillis() + it.millis());
    } else if (command instanceof Drop it && s.books().containsKey(it.key())) {
      s.books().remove(it.key());
      s.due().cancel(it.key());
    } else {
      throw new RefusedException("no such book");
    }
    return count();
  }

  public String apply(Command command, SessionId session, Moment at) {
    if (!(command instanceof Reserve it)) return apply(command, at);
    state().reserved().put(it.key(), session);
    return count();
  }

  private String count() {
    State s = state();
    setState(new State(s.books(), s.byToken(), s.readers(), s.journal(), s.reserved(), s.due(), s.tokens(), s.changes() + 1));
    return "change " + state().changes();
  }

  public void onSessionEnd(SessionId session, boolean hasExpired, Moment at) {
    state().reserved().forEach((key, owner) -> {
      if (owner.equals(session)) state().journal().add(key + " is free");
    });
    state().reserved().values().removeIf(session::equals);
  }

  public long nextDeadlineMillis() { return state().due().nextDeadlineMillis(); }

  public void onTime(Moment at) {
    var timers = state().due();
    for (var due = timers.pollDue(at); due.isPresent(); due = timers.pollDue(at)) {
      state().journal().add(due.get() + " is overdue");
    }
  }

  /** Returns the whole state in the order of its collections, with one element in a line. */
  public static List<String> lines(State s) {
    List<String> lines = new ArrayList<>();
    s.books().forEach((key, it) -> lines.add("book " + key + " "
        + List.of(it.id(), it.title(), it.kind(), it.fee(), it.note().orElse("-"), it.loans(), it.borrowers())));
    s.byToken().forEach((token, key) -> lines.add("token " + token + " " + key));
    s.readers().forEach(it -> lines.add("reader " + it));
    s.journal().forEach(it -> lines.add("journal " + it));
    s.reserved().forEach((key, it) -> lines.add("reserved " + key + " " + it.slot() + "-" + it.index()));
    s.due().deadlinesMillis().forEach((key, millis) -> lines.add("due " + key + " " + millis));
    lines.add("next deadline " + s.due().nextDeadlineMillis());
    lines.add("last token " + s.tokens().last());
    lines.add("changes " + s.changes());
    return lines;
  }
}
