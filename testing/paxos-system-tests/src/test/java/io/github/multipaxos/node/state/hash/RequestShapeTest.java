package io.github.multipaxos.node.state.hash;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.multipaxos.Moment;
import io.github.multipaxos.Snapshot;
import io.github.multipaxos.StateMachine;
import io.github.multipaxos.request.Command;
import java.io.InputStream;
import java.util.List;
import org.junit.jupiter.api.Test;

/** The core finds the result type of a {@link Command}, although it cannot see that interface. */
class RequestShapeTest {

  record Receipt(long number, List<String> lines) {}

  sealed interface Request {}

  record Buy() implements Request, Command<Object, Receipt> {
    @Override
    public Receipt applyTo(Object machine, Moment at) {
      return new Receipt(1, List.of());
    }
  }

  static final class Till implements StateMachine<Request, Object> {
    @Override
    public Object apply(Request request, Moment at) {
      return ((Buy) request).applyTo(this, at);
    }

    @Override
    public Snapshot snapshot() {
      return _ -> {};
    }

    @Override
    public void restore(InputStream in) {}
  }

  /** Other numbers would end the comparison of results with the members of 6a99f207. */
  @Test
  void theShapeOfTypedCommandsIsThatOfTheLastRelease() {
    ResultShape.Shape shape = ResultShape.of(new Till(), /* isWide= */ false);

    assertThat(List.of(shape.hash(), shape.details())).containsExactly(-763220120, 1751788895);
  }
}
