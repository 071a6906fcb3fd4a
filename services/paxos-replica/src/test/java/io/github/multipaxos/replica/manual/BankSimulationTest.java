package io.github.multipaxos.replica.manual;

import io.github.multipaxos.testkit.simulation.Simulation;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class BankSimulationTest {
  private static final List<Bank.Request> COMMANDS =
      List.of(
          new Bank.Deposit("ann", 50),
          new Bank.Transfer("ann", "bob", 30),
          new Bank.Transfer("bob", "ann", 70));

  @ParameterizedTest
  @ValueSource(longs = {1, 2, 3})
  void isTheSameOnEveryReplica(long seed) {
    Simulation.of(3, Bank::new)
        .commands(new Bank().service().requests(), random -> random.pick(COMMANDS))
        .seed(seed)
        .run();
  }
}
