package io.github.multipaxos.replica.simulation.shop;

import io.github.multipaxos.Moment;
import io.github.multipaxos.client.RefusedException;
import io.github.multipaxos.codec.DefaultValue;
import io.github.multipaxos.request.Command;
import io.github.multipaxos.request.Query;
import io.github.multipaxos.table.index.Indexed;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.UUID;

/** The commands, queries and results of the shop. The releases share these classes. */
public final class Requests {

  public static final List<String> ARTICLES = List.of("tea", "milk");

  private Requests() {}

  /** The requests of the releases from {@link Release.Stage#WITHDRAWALS} on. */
  public sealed interface Later permits Early, Withdraw, ShowTerms {}

  /** The requests, results and events of the releases that have changed a default value. */
  @SuppressWarnings("SameNameButDifferent") // the releases of an application have the same names
  public sealed interface Retyped permits Early, Withdraw, Retyped.ShowTerms {
    /** Leaves out the fee that it has, which earlier clients then take for 5. */
    record Terms(@DefaultValue("7") long fee) {}

    /** Leaves out the name of the busiest customer, which earlier clients then take for another. */
    record Changed(@DefaultValue("c0") String name, long cents) {}

    /** Reads the terms. */
    record ShowTerms() implements Retyped, Query<Books, Terms> {
      @Override
      public Terms readFrom(Books books, Moment at) {
        return new Terms(7);
      }
    }
  }

  /** The requests that every release has. */
  public sealed interface Early extends Later, Retyped {}

  /** A command. Its id tells it from all others, and a repeat with a key has the same id. */
  public interface Order {
    long id();
  }

  /** All that the shop has of a customer. Without a registration, the texts are empty. */
  public record Statement(
      long cents, String mail, String city, String note, List<Integer> held, long reminded) {}

  /** A row of the outbox. */
  public record Booking(String name, long amount) {

    /** Returns the row that exports a document, and is as large as that. */
    public static Booking ofDocument(long key, int length) {
      return new Booking("x".repeat(length), key);
    }
  }

  /**
   * A row of the jobs.
   *
   * @param position the planned time, or for an export the key of the last exported document
   * @param nanos what each firing costs besides its rows
   */
  public record Job(Kind kind, long position, long periodMillis, long endMillis, long nanos) {

    /** What the handler of a job does. */
    public enum Kind {
      /** Fires at a fixed rate until the end. */
      PERIODIC,
      /** Asks for a retry after each period until the end. */
      RETRYING,
      /** Throws until the end, so that it is parked. */
      THROWING,
      /** Puts one document after the other into the outbox, without a pause. */
      EXPORT
    }

    public Job movedTo(long next) {
      return new Job(kind, next, periodMillis, endMillis, nanos);
    }
  }

  /** The event for a new balance. */
  public record Changed(@DefaultValue("nobody") String name, long cents) {}

  /** What the shop charges. */
  public record Terms(@DefaultValue("5") long fee) {}

  /** Returns whether the customer is new. */
  public record Register(long id, String name, String mail, String city, String note)
      implements Early, Order, Command<Shop<?, ?>, Boolean> {
    @Override
    public Boolean applyTo(Shop<?, ?> shop, Moment at) {
      return shop.register(this);
    }
  }

  /** Removes a registration and a balance. Returns the note, or else an empty text. */
  public record Close(long id, String name) implements Early, Order, Command<Shop<?, ?>, String> {
    @Override
    public String applyTo(Shop<?, ?> shop, Moment at) {
      return shop.close(name);
    }
  }

  /** Returns the new balance. */
  public record Deposit(long id, String name, long amount, Optional<String> memo)
      implements Early, Order, Command<Shop<?, ?>, Long> {
    @Override
    public Long applyTo(Shop<?, ?> shop, Moment at) {
      return shop.deposit(name, amount, at);
    }
  }

  /** Returns the new balance. */
  public record Withdraw(long id, String name, long amount)
      implements Later, Retyped, Order, Command<Shop<?, ?>, Long> {
    @Override
    public Long applyTo(Shop<?, ?> shop, Moment at) {
      return shop.debit(name, amount, at);
    }
  }

  /** Returns the new balance of the sender. */
  public record Transfer(long id, String from, String to, long amount)
      implements Early, Order, Command<Shop<?, ?>, Long> {
    @Override
    public Long applyTo(Shop<?, ?> shop, Moment at) {
      return shop.transfer(this, at);
    }
  }

  /** Makes those transfers that are not refused, and returns their number. */
  public record Payroll(long id, List<Transfer> parts)
      implements Early, Order, Command<Shop<?, ?>, Integer> {
    @Override
    public Integer applyTo(Shop<?, ?> shop, Moment at) {
      return shop.payroll(parts, at);
    }
  }

  /** Holds one more of an article, and all of them for so long. Returns how many are held. */
  public record Hold(long id, String name, String article, long millis)
      implements Early, Order, Command<Shop<?, ?>, Integer> {
    @Override
    public Integer applyTo(Shop<?, ?> shop, Moment at) {
      return shop.hold(this, at);
    }
  }

  /** Sets the period of a customer's reminders, or ends them. Returns how many there have been. */
  public record Remind(long id, String name, Optional<Long> periodMillis)
      implements Early, Order, Command<Shop<?, ?>, Long> {
    @Override
    public Long applyTo(Shop<?, ?> shop, Moment at) {
      return shop.remind(name, periodMillis, at);
    }
  }

  /** Stores documents of one length under consecutive keys. Returns the number of all. */
  public record Upload(long id, long firstKey, int count, int length)
      implements Early, Order, Command<Shop<?, ?>, Integer> {
    @Override
    public Integer applyTo(Shop<?, ?> shop, Moment at) {
      return shop.upload(this);
    }
  }

  /** Removes the first documents, and is urgent. Returns how many are left. */
  public record Discard(long id, int count) implements Early, Order, Command<Shop<?, ?>, Integer> {
    @Override
    public Integer applyTo(Shop<?, ?> shop, Moment at) {
      return shop.discard(count);
    }
  }

  /** Replaces a draft, and returns the length that it had. */
  public record Edit(long id, long draft, int length)
      implements Early, Order, Command<Shop<?, ?>, Integer> {
    @Override
    public Integer applyTo(Shop<?, ?> shop, Moment at) {
      return shop.edit(draft, length);
    }
  }

  /** Begins at most 1,000 jobs, which are spread over a period. Returns the number of all. */
  public record Assign(
      long id, Job.Kind kind, int count, long periodMillis, long lastsMillis, long nanos)
      implements Early, Order, Command<Shop<?, ?>, Integer> {
    @Override
    public Integer applyTo(Shop<?, ?> shop, Moment at) {
      return shop.jobs().assign(this, at);
    }

    /** Returns the rows that it adds at a time. */
    public Map<Long, Job> jobsAt(long millis) {
      Map<Long, Job> jobs = new TreeMap<>();
      for (int i = 0; i < count; i++) {
        long position = kind == Job.Kind.EXPORT ? -1 : millis + periodMillis * i / count;
        jobs.put(1000 * id + i, new Job(kind, position, periodMillis, millis + lastsMillis, nanos));
      }
      return jobs;
    }
  }

  /** Schedules the parked jobs again, and returns their number. */
  public record Resume(long id) implements Early, Order, Command<Shop<?, ?>, Integer> {
    @Override
    public Integer applyTo(Shop<?, ?> shop, Moment at) {
      return shop.jobs().resume(at);
    }
  }

  /** Takes a seat until the session ends, which is then booked. Returns whether it is new. */
  public record Claim(long id, String name) implements Early, Order, Command<Shop<?, ?>, Boolean> {
    @Override
    public Boolean applyTo(Shop<?, ?> shop, Moment at) {
      throw new RefusedException("a seat needs a session").withCode("NO_SEAT");
    }
  }

  /** Changes nothing, and is urgent. Returns its id. */
  public record Ping(long id) implements Early, Order, Command<Shop<?, ?>, Long> {
    @Override
    public Long applyTo(Shop<?, ?> shop, Moment at) {
      return id;
    }
  }

  /** Changes nothing, and returns a number that follows from its id. */
  public record Ticket(long id) implements Early, Order, Command<Shop<?, ?>, UUID> {
    @Override
    public UUID applyTo(Shop<?, ?> shop, Moment at) {
      return shop.ticket(id);
    }
  }

  /** Reads the terms. */
  public record ShowTerms() implements Later, Query<Books, Terms> {
    @Override
    public Terms readFrom(Books books, Moment at) {
      return new Terms(7);
    }
  }

  /** Returns the size of all drafts, and occupies its thread for so long. */
  public record Survey(long millis) implements Early, Query<Books, Integer> {
    @Override
    public Integer readFrom(Books books, Moment at) {
      return books.drafts().values().stream().mapToInt(it -> it.length).sum();
    }
  }

  /** Reads a customer. */
  public record Show(String name) implements Early, Query<Books, Statement> {
    @Override
    public Statement readFrom(Books books, Moment at) {
      return books.statementOf(name);
    }
  }

  /** Finds the customers whose city begins with a letter, in the order of their names. */
  public record InRegion(String letter) implements Early, Query<Books, List<String>> {

    /** The answer while the index cannot be read, because a customer has an empty city. */
    public static final List<String> INCOMPLETE = List.of("(incomplete)");

    @Override
    public List<String> readFrom(Books books, Moment at) {
      try {
        return books.customers().by(Books.REGION, letter).keySet().stream()
            .map(Indexed::key)
            .toList();
      } catch (IllegalStateException e) {
        if (String.valueOf(e.getMessage()).contains("unindexed")) {
          return INCOMPLETE;
        }
        throw e;
      }
    }
  }
}
