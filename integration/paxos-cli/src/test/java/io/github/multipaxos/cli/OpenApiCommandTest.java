package io.github.multipaxos.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.multipaxos.Moment;
import io.github.multipaxos.codec.Converter;
import io.github.multipaxos.replica.TableMachine;
import io.github.multipaxos.request.Command;
import io.github.multipaxos.table.Table;
import java.nio.file.Path;
import java.util.Currency;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The subcommand {@code openapi}. {@code PaxosJarIT} gives it classes that it does not have. */
class OpenApiCommandTest {

  record State(Table<String, Long> unused) {}

  record Pay(Currency currency) implements Command<Object, Long> {
    @Override
    public Long applyTo(Object machine, Moment at) {
      return at.slot();
    }
  }

  record Count() implements Command<Object, Long> {
    @Override
    public Long applyTo(Object machine, Moment at) {
      return at.slot();
    }
  }

  static class Converting extends TableMachine<State, Pay, Object> {
    @Override
    protected List<Converter<?>> converters() {
      return List.of(
          Converter.of(
              Currency.class, String.class, Currency::getCurrencyCode, Currency::getInstance));
    }
  }

  static final class Injected extends TableMachine<State, Count, Object> {
    Injected(String dependency) {
      throw new AssertionError(dependency);
    }
  }

  static final class InjectedAndConverting extends Converting {
    InjectedAndConverting(String dependency) {
      throw new AssertionError(dependency);
    }
  }

  static final class Unconverted extends TableMachine<State, Pay, Object> {}

  private final Terminal terminal = new Terminal();

  @TempDir Path directory;

  private int describe(Class<?> machine) {
    return terminal.run("openapi", machine.getName(), "--class-path", directory);
  }

  @Test
  void usesTheConvertersOfTheMachine() {
    assertThat(describe(Converting.class)).as(terminal::err).isZero();

    assertThat(terminal.out()).contains("\"/requests/Pay\"", "\"currency\":{\"type\":\"string\"}");
  }

  @Test
  void constructsNoMachineThatHasNoConverters() {
    assertThat(describe(Injected.class)).as(terminal::err).isZero();

    assertThat(terminal.out()).contains("\"/requests/Count\"");
  }

  @Test
  void namesWhatIsWrong() {
    assertThat(describe(InjectedAndConverting.class)).isEqualTo(64);
    assertThat(terminal.err()).contains("give it a constructor without parameters");
    assertThat(describe(Unconverted.class)).isEqualTo(64);
    assertThat(terminal.err()).contains("Currency");
    assertThat(describe(Pay.class)).isEqualTo(64);
    assertThat(terminal.err()).contains("is no TableMachine");
    assertThat(terminal.run("openapi", "Credits", "--class-path", directory)).isEqualTo(64);
    assertThat(terminal.err()).contains("has no class Credits; name it with its package");
    assertThat(terminal.run("openapi", "Credits", "--class-path", directory + "/a")).isEqualTo(66);
    assertThat(terminal.err()).contains("a does not exist");
    assertThat(terminal.out()).isEmpty();
  }
}
