package io.github.multipaxos.replica.simulation.shop;

import io.github.multipaxos.Moment;
import io.github.multipaxos.client.RefusedException;
import io.github.multipaxos.client.Service;
import io.github.multipaxos.replica.TableMachine;
import io.github.multipaxos.replica.simulation.shop.Books.Document;
import io.github.multipaxos.replica.simulation.shop.Books.Reminder;
import io.github.multipaxos.replica.simulation.shop.Release.Mistake;
import io.github.multipaxos.replica.simulation.shop.Release.Stage;
import io.github.multipaxos.session.SessionId;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.UUID;

/**
 * The behaviour of a service that uses all that the manual teaches. {@link Shops} has the types of
 * its releases.
 *
 * @param <S> the state of a release
 * @param <C> its requests
 */
public abstract class Shop<S extends Books, C> extends TableMachine<S, C, Object> {

  final transient Meter meter;
  private final transient Release release;

  Shop(Release release, Meter meter) {
    this.release = release;
    this.meter = meter;
    declareIndex(Books::customers, Books.MAIL);
    declareIndex(Books::customers, Books.REGION);
    declareOutbox(Books::outbox, Books::keys);
    onDue(Books::due, this::onReminder);
    onDue(Books::ended, this::freeSeat);
    onDue(Books::jobTimes, (key, at) -> jobs().fire(key, at));
  }

  @Override
  public String name() {
    return "shop";
  }

  @Override
  protected Class<?> eventType() {
    return has(Mistake.MISREAD_EVENT) ? Requests.Retyped.Changed.class : Requests.Changed.class;
  }

  @Override
  public Service<C, Object, Object> service() {
    return super.service()
        .withUrgent(it -> it instanceof Requests.Ping || it instanceof Requests.Discard);
  }

  @Override
  public int newestCommandVersion() {
    return Math.max(super.newestCommandVersion(), release.stage().has(Stage.FEES) ? 2 : 1);
  }

  @Override
  public int digestVersion() {
    return super.digestVersion() + (has(Mistake.LOST_ROWS) ? 1 : 0);
  }

  private boolean has(Mistake mistake) {
    return release.mistake() == mistake;
  }

  boolean register(Requests.Register order) {
    meter.touch(3);
    String name = order.name();
    Optional<String> domain =
        Optional.of(order.mail().substring(order.mail().indexOf('@') + 1))
            .filter(it -> state().needsDomain(name) && !has(Mistake.WRONG_BRANCH));
    String city = has(Mistake.HIDDEN_CHANGE) ? order.city().toUpperCase(Locale.ROOT) : order.city();
    boolean isNew = state().putCustomer(name, order.mail(), city, order.note(), domain);
    if (isNew) {
      meter.onKey(name, state().customers().ceilingKey(name));
    }
    // The result stays right, because a raised digest version gives up its comparison (rule L21).
    if (has(Mistake.LOST_ROWS) && order.city().length() > 4) {
      state().customers().remove(name);
    }
    return isNew;
  }

  UUID ticket(long id) {
    return new UUID(id, has(Mistake.OTHER_TICKET) ? 1 : 0);
  }

  String close(String name) {
    meter.touch(4);
    state().setCents(name, 0);
    return Optional.ofNullable(state().customers().remove(name)).map(Books.Person::note).orElse("");
  }

  long deposit(String name, long amount, Moment at) {
    long balance = add(name, positive(amount), at);
    return has(Mistake.CHANGED_RESULT) ? balance - amount : balance;
  }

  long debit(String name, long amount, Moment at) {
    if (state().centsOf(name) < positive(amount)) {
      throw new RefusedException("insufficient funds").withCode("NO_FUNDS");
    }
    return add(name, -amount, at);
  }

  /** The credit comes first, so a refusal has rows, tokens and events to undo. */
  long transfer(Requests.Transfer order, Moment at) {
    boolean hasFee = at.commandVersion() >= 2 || has(Mistake.FORGOTTEN_VERSION);
    add(order.to(), positive(order.amount()), at);
    return debit(order.from(), order.amount() + (hasFee ? 1 : 0), at);
  }

  @SuppressWarnings("unchecked") // every release has transfers
  int payroll(List<Requests.Transfer> parts, Moment at) {
    int made = 0;
    for (Requests.Transfer part : parts) {
      try {
        apply((C) part, at);
        made++;
      } catch (RefusedException e) {
        // The savepoint has undone this part.
      }
    }
    return made;
  }

  private static long positive(long amount) {
    if (amount <= 0) {
      throw new RefusedException("an amount must be positive").withCode("BAD_AMOUNT");
    }
    return amount;
  }

  private long add(String name, long amount, Moment at) {
    meter.touch(2);
    state().outbox().put(state().keys().next(at), new Requests.Booking(name, amount));
    long balance = Math.addExact(state().centsOf(name), amount);
    state().setCents(name, balance);
    publish(
        "balance/" + name + "/",
        has(Mistake.MISREAD_EVENT)
            ? new Requests.Retyped.Changed(name, balance)
            : new Requests.Changed(name, balance));
    return balance;
  }

  private static long later(long millis, long by) {
    return by > Long.MAX_VALUE - millis ? Long.MAX_VALUE : millis + by;
  }

  int hold(Requests.Hold order, Moment at) {
    meter.touch(2);
    int count = state().heldOf(order.name(), order.article()) + 1;
    state().hold(order.name(), order.article(), count, later(at.timeMillis(), order.millis()));
    return count;
  }

  long remind(String name, Optional<Long> periodMillis, Moment at) {
    meter.touch(2);
    long count = Optional.ofNullable(state().reminders().get(name)).map(Reminder::count).orElse(0L);
    state().due().cancel(name);
    periodMillis.ifPresent(it -> plan(name, it, at.timeMillis(), count));
    return count;
  }

  private void plan(String name, long periodMillis, long lastMillis, long count) {
    long dueMillis = later(lastMillis, periodMillis);
    state().reminders().put(name, new Reminder(periodMillis, dueMillis, count));
    state().due().schedule(name, dueMillis);
  }

  private void onReminder(String name, Moment at) {
    meter.onTimer(Meter.Timer.REMINDER, name, at);
    Reminder last = state().reminders().get(name);
    plan(name, last.periodMillis(), last.dueMillis(), last.count() + 1);
  }

  int upload(Requests.Upload order) {
    for (long key = order.firstKey(); key < order.firstKey() + order.count(); key++) {
      meter.touch(1);
      Optional<Integer> checksum = Optional.empty();
      byte[] content = new byte[order.length()];
      if (state().needsChecksum(key)) {
        checksum = Optional.of(content.length + 1);
      }
      meter.write(key, 0);
      state().documents().put(key, new Document(content, checksum));
    }
    return state().documents().size();
  }

  int discard(int count) {
    for (int i = 0; i < count && !state().documents().isEmpty(); i++) {
      meter.touch(1);
      var first = state().documents().pollFirstEntry();
      meter.write(first.getKey(), first.getValue().content().length);
    }
    return state().documents().size();
  }

  int edit(long draft, int length) {
    meter.touch(1);
    byte[] old = state().drafts().put(draft, new byte[length]);
    int oldLength = old == null ? 0 : old.length;
    meter.write("draft " + draft, oldLength);
    return oldLength;
  }

  Jobs jobs() {
    return new Jobs(state(), meter);
  }

  @Override
  public Object apply(C command, SessionId session, Moment at) {
    if (command instanceof Requests.Claim claim) {
      meter.touch(1);
      return state().seats().putIfAbsent(session, claim.name()) == null;
    }
    return apply(command, at);
  }

  @Override
  public void onSessionEnd(SessionId session, boolean hasExpired, Moment at) {
    if (state().seats().containsKey(session)) {
      state().ended().schedule(session, at.timeMillis());
    }
  }

  private void freeSeat(SessionId session, Moment at) {
    meter.onTimer(Meter.Timer.SEAT, session, at);
    String name = state().seats().remove(session);
    state().outbox().put(state().keys().next(at), new Requests.Booking(name, 0));
  }
}
