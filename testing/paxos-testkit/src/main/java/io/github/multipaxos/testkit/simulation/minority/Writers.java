package io.github.multipaxos.testkit.simulation.minority;

import io.github.multipaxos.OutcomeUnknownException;
import io.github.multipaxos.PaxosNode;
import io.github.multipaxos.RejectedException;
import io.github.multipaxos.testkit.simulation.RandomSource;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;

/**
 * Proposes numbered commands on healthy members, whether earlier ones have ended or not. The rate
 * of the ordinary ones changes now and then, between a light load and an overload. Urgent ones are
 * rare.
 */
final class Writers {

  private static final Duration TIMEOUT = Duration.ofSeconds(5);
  private static final Duration URGENT_PERIOD = Duration.ofMillis(730);

  private final Cluster cluster;
  private final RandomSource random;
  private final RateCheck rates;
  private final UrgentCheck urgent;
  private final List<Member> origins;
  private final long firstCommand;
  private double perSecond;
  private long requested;
  private long answered;
  private long rejected;
  private long unknown;

  Writers(Cluster cluster, RandomSource random, RateCheck rates, UrgentCheck urgent) {
    this.cluster = cluster;
    this.random = random;
    this.rates = rates;
    this.urgent = urgent;
    this.firstCommand = cluster.ledger().size();
    this.origins = new ArrayList<>(cluster.healthyReplicas());
    while (origins.size() > 1 && random.chance(0.5)) {
      origins.remove(random.below(origins.size()));
    }
  }

  /** Starts the load. The rate that it has at {@code lastChangeNanos} stays. */
  void start(long lastChangeNanos) {
    changeRate(lastChangeNanos);
    proposeOrdinary();
    proposeUrgent();
  }

  private void changeRate(long lastChangeNanos) {
    perSecond = cluster.speed() * (0.1 + 1.4 * random.fraction());
    cluster.verdict().tell(Math.round(perSecond) + " commands a second on " + origins);
    Duration pause = Duration.ofSeconds(random.between(5, 100));
    if (cluster.driver().nanos() + pause.toNanos() < lastChangeNanos) {
      cluster.driver().after(pause, () -> changeRate(lastChangeNanos));
    }
  }

  private void proposeOrdinary() {
    rates.onOffered();
    propose(random.pick(origins).node(), rates::onAnswered, why -> {});
    cluster.driver().after(Duration.ofNanos((long) (1e9 / perSecond)), this::proposeOrdinary);
  }

  private void proposeUrgent() {
    long command = firstCommand + requested;
    urgent.onProposed(command);
    propose(
        random.pick(cluster.healthyReplicas()).node().urgent(),
        () -> urgent.onAnswered(command),
        why -> urgent.onFailed(command, why));
    cluster.driver().after(URGENT_PERIOD, this::proposeUrgent);
  }

  private void propose(PaxosNode<Long, Long> node, Runnable onAnswer, Consumer<Throwable> onError) {
    long command = firstCommand + requested++;
    var _ =
        node.propose(command, TIMEOUT)
            .whenComplete(
                (place, error) -> {
                  if (error == null) {
                    answered++;
                    cluster.ledger().onAnswered(command, place.intValue());
                    onAnswer.run();
                  } else {
                    onFailed(command, error);
                    onError.accept(error);
                  }
                });
  }

  private void onFailed(long command, Throwable error) {
    if (error instanceof RejectedException) {
      rejected++;
      cluster.ledger().onRejected(command);
    } else if (error instanceof OutcomeUnknownException) {
      unknown++;
    } else {
      cluster.verdict().fail("I12", "command " + command + " fails with " + error);
    }
  }

  long requested() {
    return requested;
  }

  long answered() {
    return answered;
  }

  long rejected() {
    return rejected;
  }

  long unknown() {
    return unknown;
  }
}
