package io.github.multipaxos.replica.simulation.shop;

import io.github.multipaxos.Tokens;
import io.github.multipaxos.session.SessionId;
import io.github.multipaxos.table.Deadlines;
import io.github.multipaxos.table.Table;
import io.github.multipaxos.table.index.Index;
import java.util.List;
import java.util.Optional;

/** What the states of all releases have in common, whichever tables they keep it in. */
public interface Books {

  Index<Person, String> MAIL = Index.of("mail", String.class, Person::mail).unique();

  /** Its function throws for an empty city. */
  Index<Person, String> REGION =
      Index.of("region", String.class, (Person it) -> it.city().substring(0, 1));

  /** A row of the customers. */
  interface Person {
    String mail();

    String city();

    String note();

    default Optional<String> domain() {
      return Optional.empty();
    }
  }

  /**
   * A migration fills the checksum. The length plus one stands in for a sum that would take real
   * time.
   */
  @SuppressWarnings("ArrayRecordComponent") // documents are never compared
  record Document(byte[] content, Optional<Integer> checksum) {}

  /** The reminders of a customer come at a fixed rate, so each follows the last deadline. */
  record Reminder(long periodMillis, long dueMillis, long count) {}

  Table<String, ? extends Person> customers();

  Table<Long, Document> documents();

  Table<Long, Requests.Booking> outbox();

  Tokens keys();

  Table<SessionId, String> seats();

  Deadlines<SessionId> ended();

  Table<String, Reminder> reminders();

  Deadlines<String> due();

  Table<Long, Requests.Job> jobs();

  Deadlines<Long> jobTimes();

  Table<Long, byte[]> drafts();

  /** Returns whether the customer is new. */
  boolean putCustomer(String name, String mail, String city, String note, Optional<String> domain);

  long centsOf(String name);

  /** Removes the row for 0. */
  void setCents(String name, long amount);

  int heldOf(String name, String article);

  void hold(String name, String article, int count, long untilMillis);

  /** Returns the holds whose timers are parked, as a name, a slash and an article. */
  List<String> endlessHolds();

  /** Returns whether the row of a customer must have its domain. */
  default boolean needsDomain(String name) {
    return false;
  }

  /** Returns whether a document must have its checksum. */
  default boolean needsChecksum(long key) {
    return false;
  }

  default Requests.Statement statementOf(String name) {
    Optional<Person> person = Optional.ofNullable(customers().get(name));
    return new Requests.Statement(
        centsOf(name),
        person.map(Person::mail).orElse(""),
        person.map(Person::city).orElse(""),
        person.map(Person::note).orElse(""),
        Requests.ARTICLES.stream().map(it -> heldOf(name, it)).toList(),
        Optional.ofNullable(reminders().get(name)).map(Reminder::count).orElse(0L));
  }
}
