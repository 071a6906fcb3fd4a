import io.github.multipaxos.Codec;
import io.github.multipaxos.testkit.simulation.Simulation;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class CounterSimulationTest {

  @ParameterizedTest
  @ValueSource(longs = {1, 2, 3})
  void isTheSameOnEveryNode(long seed) {
    Simulation.of(3, Counter::new)
        .commands(Codec.longs(), random -> random.between(1, 9))
        .digest(Counter::total)
        .seed(seed)
        .run();
  }
}
