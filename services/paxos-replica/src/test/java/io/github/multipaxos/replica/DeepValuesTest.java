package io.github.multipaxos.replica;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatNoException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.github.multipaxos.Moment;
import io.github.multipaxos.codec.Converter;
import io.github.multipaxos.table.Table;
import io.github.multipaxos.watch.Update;
import io.github.multipaxos.wrapper.BoundedCodec;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The codec hides no stack overflow from rule BD2, and follows no cycle for long. */
@Timeout(value = 1, unit = TimeUnit.MINUTES, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
class DeepValuesTest {
  sealed interface Value {}

  /** It is immutable, so only the encoding calls its accessor. */
  record Encoded(String text) implements Value {
    @Override
    public String text() {
      throw new StackOverflowError();
    }
  }

  record Copied(List<String> texts) implements Value {
    @Override
    public List<String> texts() {
      throw new StackOverflowError();
    }
  }

  record Tree(List<Value> children) implements Value {}

  static final class Converted implements Value {
    final Tree tree;

    Converted(Tree tree) {
      this.tree = tree;
    }
  }

  record State(Table<Integer, Value> rows) {}

  static class Machine extends TableMachine<State, String, Value> {
    @Override
    public Value apply(String command, Moment at) {
      throw new UnsupportedOperationException();
    }

    @Override
    protected Class<?> eventType() {
      return Value.class;
    }

    @Override
    protected List<Converter<?>> converters() {
      return List.of(Converter.of(Converted.class, Tree.class, it -> it.tree, Converted::new));
    }
  }

  private final Machine machine = new Machine();

  @BeforeEach
  void beginCall() {
    machine.feed().driver().onRestore(new Moment(1, 1));
    machine.feed().driver().beforeCall();
  }

  private void publish(Value event) {
    machine.feed().driver().beforeSlot();
    machine.publish("key", event);
  }

  @Test
  void aValueThatOverflowsByItselfFailsAPutButNotTheCallThatPublishesIt() {
    Value converted = new Converted(new Tree(List.of(new Copied(List.of()))));
    for (Value value : List.of(new Encoded(""), new Copied(List.of()), converted)) {
      assertThatThrownBy(() -> machine.state().rows().put(1, value))
          .hasRootCauseInstanceOf(StackOverflowError.class);
      assertThatNoException().isThrownBy(() -> publish(value));
    }
  }

  @Test
  void anEventThatIsPublishedOnAFullStackCausesNoGap() {
    var reader = machine.feed().reader("", 1, () -> {});
    machine.feed().driver().beforeSlot();
    machine.publish("key", new Tree(List.of()));

    assertThatThrownBy(() -> publishEverDeeper(Integer.MAX_VALUE))
        .isInstanceOf(StackOverflowError.class);
    machine.feed().driver().afterSlot(new Moment(2, 1));

    assertThat(reader.poll(it -> true)).isInstanceOf(Update.Events.class);
  }

  private void publishEverDeeper(int levels) {
    machine.publish("key", new Tree(List.of()));
    if (levels > 0) {
      publishEverDeeper(levels - 1);
    }
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void aValueThatContainsItselfTwiceFailsAtOnce(boolean isConverted) {
    Tree tree = new Tree(new ArrayList<>());
    Value value = isConverted ? new Converted(tree) : tree;
    Collections.addAll(tree.children(), value, value);

    assertThatThrownBy(() -> machine.state().rows().put(1, value)).hasMessageContaining("nested");
    assertThatThrownBy(
            () ->
                BoundedCodec.tryEncode(
                    machine.service().replies(), machine.types().state().detach(value), 1 << 20))
        .hasMessageContaining("nested");
    publish(value);
  }
}
