package io.github.multipaxos.system.calls;

import io.github.multipaxos.Moment;
import io.github.multipaxos.client.RefusedException;
import io.github.multipaxos.codec.StoredName;
import io.github.multipaxos.replica.Replica;
import io.github.multipaxos.replica.TableMachine;
import io.github.multipaxos.request.Command;
import io.github.multipaxos.request.Query;
import io.github.multipaxos.table.Table;
import io.github.multipaxos.text.Settings;
import java.math.BigDecimal;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Stream;

/** A service of prepaid credits, with a request for each way in which a call can end. */
final class Credits extends TableMachine<Credits.State, Credits.Request, Object> {

  record State(Table<String, BigDecimal> credits) {}

  sealed interface Request {}

  @StoredName("Add")
  record TopUp(String tenant, BigDecimal credit) implements Request, Command<Credits, BigDecimal> {
    @Override
    public BigDecimal applyTo(Credits machine, Moment at) {
      if (credit.signum() <= 0) {
        throw new RefusedException("a credit is positive").withCode("NOT_POSITIVE");
      } else if (tenant.equals("bug")) {
        throw new IllegalStateException("a secret");
      } else if (tenant.equals("waits") && machine.state().credits().isEmpty()) {
        throw new RefusedException("others go first")
            .withCode("TOO_EARLY")
            .withRetryAfter(Duration.ofMillis(6001));
      }
      return machine.state().credits().merge(tenant, credit, BigDecimal::add);
    }
  }

  record Label(Map<String, Long> limits, Set<String> tags)
      implements Request, Command<Credits, Long> {
    @Override
    public Long applyTo(Credits machine, Moment at) {
      return at.slot();
    }
  }

  /** Is another command each time that it is made without an id. */
  record Draw(Optional<UUID> id) implements Request, Command<Credits, Long> {
    Draw {
      id = id.or(() -> Optional.of(UUID.randomUUID()));
    }

    @Override
    public Long applyTo(Credits machine, Moment at) {
      return at.slot();
    }
  }

  record Clear() implements Request, Command<Credits, Void> {
    @Override
    public Void applyTo(Credits machine, Moment at) {
      machine.state().credits().clear();
      return null;
    }
  }

  enum Ping implements Request, Query<State, String> {
    PING {};

    @Override
    public String readFrom(State state, Moment at) {
      return "pong";
    }
  }

  record Balance(String tenant) implements Request, Query<State, Optional<BigDecimal>> {
    @Override
    public Optional<BigDecimal> readFrom(State state, Moment at) {
      return Optional.ofNullable(state.credits().get(tenant));
    }
  }

  record Balances() implements Request, Query<State, Map<String, BigDecimal>> {
    @Override
    public Map<String, BigDecimal> readFrom(State state, Moment at) {
      return new HashMap<>(state.credits());
    }
  }

  /** A result that cannot be written if its length is negative. */
  record Text(int length, String text) {
    @Override
    public String text() {
      return "x".repeat(length);
    }
  }

  record Write(int length) implements Request, Command<Credits, Text> {
    @Override
    public Text applyTo(Credits machine, Moment at) {
      return new Text(length, "");
    }
  }

  record Read(int length) implements Request, Query<State, Text> {
    @Override
    public Text readFrom(State state, Moment at) {
      return new Text(length, "");
    }
  }

  /** Runs a member with settings of the form {@code key=value}. */
  public static void main(String[] words) throws Exception {
    Map<String, Object> settings = new HashMap<>();
    Stream.of(words).map(it -> it.split("=", 2)).forEach(it -> settings.put(it[0], it[1]));
    Replica.start(new Credits(), Settings.of(settings)).awaitStop().ifPresent(System.out::println);
    System.exit(1);
  }
}
