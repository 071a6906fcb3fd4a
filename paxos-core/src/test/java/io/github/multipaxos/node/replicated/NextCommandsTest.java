package io.github.multipaxos.node.replicated;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.github.multipaxos.Codec;
import io.github.multipaxos.NodeWarning;
import io.github.multipaxos.model.Bytes;
import io.github.multipaxos.model.Command;
import io.github.multipaxos.model.CommandId;
import io.github.multipaxos.model.CommandRun;
import io.github.multipaxos.model.Decree;
import io.github.multipaxos.model.NodeId;
import io.github.multipaxos.node.base.NodeSettings;
import io.github.multipaxos.node.base.StateMachineFailure;
import io.github.multipaxos.node.base.UserCode;
import io.github.multipaxos.node.guard.Guards;
import io.github.multipaxos.node.state.Pages;
import io.github.multipaxos.wrapper.Calls;
import io.github.multipaxos.wrapper.Capacity;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** Rule ST16. */
class NextCommandsTest implements Codec<String>, Calls.Maker {

  private final List<String> decoded = new ArrayList<>();
  private final List<List<Object>> expected = new ArrayList<>();
  private final NodeSettings<String, String> settings =
      Pages.settings("1=a:1,2=b:1,3=c:1", new Pages(), this);
  private final Guards<String> guards =
      new ReplicatedState<>(settings, new UserCode(settings), settings.firstConfiguration())
          .guards();
  private final NextCommands<String> commands = new NextCommands<>(this, guards, this);
  private Consumer<String> inDecode = command -> {};
  private CommandRun run;

  @Override
  public byte[] encode(String command) {
    return Codec.strings().encode(command);
  }

  @Override
  public String decode(ByteBuffer bytes) {
    String command = Codec.strings().decode(bytes);
    decoded.add(command);
    inDecode.accept(command);
    return command;
  }

  @Override
  public void attach(Calls calls, Capacity capacity) {}

  @Override
  public void onErasure() {}

  @Override
  public void expect(Collection<?> requests) {
    expected.add(List.copyOf(requests));
  }

  private static List<String> numbers(int from, int to) {
    return IntStream.range(from, to).mapToObj(Integer::toString).toList();
  }

  private void begin(List<String> texts, boolean isWhole) throws StateMachineFailure {
    List<Command> all =
        IntStream.range(0, texts.size())
            .mapToObj(
                it ->
                    new Command(new CommandId(NodeId.of(1), 1, it + 1), Bytes.utf8(texts.get(it))))
            .toList();
    run = new Decree.CommandBatch(0, 0, all).commandList().runs().getFirst();
    guards.beginCommands(1, 0);
    guards.enter(run);
    commands.begin(isWhole);
  }

  private List<String> apply(int from, int to) {
    List<String> taken = new ArrayList<>();
    for (int index = from; index < to; index++) {
      taken.add(commands.take(run, index));
      guards.bad().cursor().pass();
    }
    return taken;
  }

  @Test
  void decodesEachCommandOnceAndShowsTheSmallOnesInGroups() throws StateMachineFailure {
    List<String> texts = new ArrayList<>(numbers(0, 50));
    texts.set(40, "x".repeat(2000));
    begin(texts, /* isWhole= */ true);

    assertThat(apply(0, 50)).isEqualTo(texts).isEqualTo(decoded);
    assertThat(expected).isEqualTo(List.of(numbers(0, 32), numbers(32, 40), numbers(41, 50)));
  }

  @Test
  void aSecondRunGetsAnObjectOfItsOwn() throws StateMachineFailure {
    begin(numbers(0, 6), /* isWhole= */ true);
    apply(0, 2);

    String first = commands.take(run, 2);

    assertThat(apply(2, 6)).isEqualTo(numbers(2, 6)).first().isNotSameAs(first);
  }

  @Test
  void decodesNoCommandThatMayBeSkipped() throws StateMachineFailure {
    begin(numbers(0, 8), /* isWhole= */ false);

    apply(0, 3);
    apply(4, 8);

    assertThat(decoded).doesNotContain("3");
  }

  @Test
  void anUndecodableCommandFailsOnlyInItsTurn() throws StateMachineFailure {
    inDecode = it -> assertThat(it).isNotEqualTo("5");
    begin(numbers(0, 8), /* isWhole= */ true);

    assertThat(apply(0, 5)).isEqualTo(numbers(0, 5));
    assertThatThrownBy(() -> apply(5, 6)).isInstanceOf(AssertionError.class);
    assertThat(guards.undecodable(new IllegalStateException()))
        .hasMessageContaining("command " + run.id(5));
  }

  @Test
  void aCodecThatHangsIsReportedWithItsCommandAndSlowOnesAreNot() throws StateMachineFailure {
    Map<String, List<NodeWarning>> warnings = new TreeMap<>();
    inDecode =
        it -> {
          for (int check = 0; check <= (it.equals("5") ? 150 : 100); check++) {
            guards.bad().checkForHang();
          }
          warnings.put(it, guards.warnings());
        };
    begin(numbers(0, 8), /* isWhole= */ true);

    apply(0, 1);

    assertThat(warnings.remove("5"))
        .singleElement()
        .asString()
        .contains("the codec has not returned", "command " + run.id(5), "skip-commands=");
    assertThat(warnings.values()).hasSize(7).allMatch(List::isEmpty);
  }
}
