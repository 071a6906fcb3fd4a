package io.github.multipaxos.codec.cbor;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.github.multipaxos.codec.CborCodec;
import io.github.multipaxos.codec.DefaultValue;
import io.github.multipaxos.codec.RemovedComponents;
import io.github.multipaxos.codec.StoredName;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.time.ZoneId;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.Test;

/**
 * Checks which changes of the classes keep commands readable. Each test encodes with one release of
 * a class and decodes with another. Only the simple names of the classes are stored, so both can
 * have the same name.
 */
class EvolutionTest {

  /** The classes of the first release. */
  static final class First {
    sealed interface JobCommand {}

    record Submit(String job, int priority, float weight, State state, Owner owner)
        implements JobCommand {}

    record Cancel(String job) implements JobCommand {}

    record Owner(String name, String phone) {}

    enum State {
      NEW,
      OLD
    }
  }

  /** The classes of a later release. */
  static final class Second {
    sealed interface JobCommand extends Parent {}

    sealed interface Parent {}

    enum State {
      ADDED,
      @StoredName("OLD")
      RENAMED,
      NEW
    }

    @RemovedComponents("phone")
    record Owner(Optional<String> name) {}

    record Submit(
        @DefaultValue("PT1M") Duration timeout,
        @DefaultValue("true") boolean repeat,
        @DefaultValue("OLD") State former,
        Owner owner,
        State state,
        double weight,
        long priority,
        @StoredName("job") String name,
        Optional<String> note,
        List<String> tags,
        Set<String> nodes,
        Map<String, String> labels)
        implements JobCommand {}

    @StoredName("Cancel")
    record Stop(String job) implements JobCommand {}

    record Restart(String job) implements JobCommand {}
  }

  private static final First.JobCommand SUBMIT =
      new First.Submit("report", 7, 1.5f, First.State.OLD, new First.Owner("me", "123"));

  /** Encodes a value with the classes of one release, and decodes it with those of another. */
  private static <A, B> B convert(Class<A> from, A value, Class<B> to) {
    return CborCodec.of(to).decode(ByteBuffer.wrap(CborCodec.of(from).encode(value)));
  }

  private static void refuses(ThrowingCallable action, String... parts) {
    assertThatThrownBy(action)
        .isExactlyInstanceOf(IllegalArgumentException.class)
        .hasMessageContainingAll(parts);
  }

  @Test
  void readsOlderCommands() {
    assertThat(convert(First.JobCommand.class, SUBMIT, Second.JobCommand.class))
        .isEqualTo(
            new Second.Submit(
                Duration.ofMinutes(1),
                true,
                Second.State.RENAMED,
                new Second.Owner(Optional.of("me")),
                Second.State.RENAMED,
                1.5,
                7,
                "report",
                Optional.empty(),
                List.of(),
                Set.of(),
                Map.of()));
    assertThat(convert(First.JobCommand.class, new First.Cancel("report"), Second.JobCommand.class))
        .isEqualTo(new Second.Stop("report"));
  }

  @Test
  void readsARecordThatHasBecomeACommandOfAnInterface() {
    assertThat(convert(First.Cancel.class, new First.Cancel("report"), Second.Parent.class))
        .isEqualTo(new Second.Stop("report"));
  }

  @Test
  void refusesACommandThatThisReleaseLacks() {
    refuses(
        () ->
            convert(Second.JobCommand.class, new Second.Restart("report"), First.JobCommand.class),
        "cannot decode JobCommand: JobCommand has no type 'Restart', only [Cancel, Submit]",
        "upgrade this node",
        "@StoredName");
  }

  @Test
  void refusesAConstantThatThisReleaseLacks() {
    record Change(Second.State state) {}
    Second.State added = Second.State.ADDED;
    final class Older {
      record Change(First.State state) {}
    }

    refuses(
        () -> convert(Change.class, new Change(added), Older.Change.class),
        "cannot decode Change, field Change.state: State has no constant 'ADDED', only [NEW, OLD]",
        "upgrade this node");
  }

  @Test
  void refusesAMissingComponentWithoutADefault() {
    record Submit(String job) {}
    final class Added {
      record Submit(String job, int priority) {}
    }

    refuses(
        () -> convert(Submit.class, new Submit("report"), Added.Submit.class),
        "cannot decode Submit: the stored value has no Submit.priority",
        "add @DefaultValue or declare it as Optional");
  }

  /** A node that ignored the priority would apply the command differently from the others. */
  @Test
  void refusesAComponentThatItDoesNotKnow() {
    record Submit(String job, @DefaultValue("5") int priority, Optional<String> note) {}
    final class Older {
      record Submit(String job) {}
    }

    assertThat(
            convert(Submit.class, new Submit("a", 5, Optional.empty()), Older.Submit.class).job())
        .isEqualTo("a");
    refuses(
        () -> convert(Submit.class, new Submit("a", 6, Optional.empty()), Older.Submit.class),
        "cannot decode Submit: Submit has no component 'priority'",
        "upgrade this node",
        "@StoredName",
        "@RemovedComponents");
  }

  @Test
  void refusesAValueOfAnotherType() {
    record Amount(long value) {}
    final class Narrow {
      record Amount(int value) {}
    }
    final class Text {
      record Amount(String value) {}
    }

    assertThat(convert(Amount.class, new Amount(5), Narrow.Amount.class).value()).isEqualTo(5);
    refuses(
        () -> convert(Amount.class, new Amount(1L << 40), Narrow.Amount.class),
        "field Amount.value: the number is not between -2147483648 and 2147483647",
        "restore that type");
    refuses(
        () -> convert(Amount.class, new Amount(5), Text.Amount.class),
        "field Amount.value: expected a text, found an integer");
  }

  @Test
  void refusesATextOfAnotherFormWithoutQuotingIt() {
    record Stay(String zone) {}
    final class Parsed {
      record Stay(ZoneId zone) {}
    }

    assertThatThrownBy(() -> convert(Stay.class, new Stay("hunter 2"), Parsed.Stay.class))
        .hasMessageEndingWith("field Stay.zone: not a valid ZoneId")
        .hasNoCause();
  }

  @Test
  void refusesAFloatThatWasADouble() {
    record Amount(double value) {}
    final class Narrow {
      record Amount(float value) {}
    }

    assertThat(convert(Amount.class, new Amount(0.5), Narrow.Amount.class).value()).isEqualTo(0.5f);
    refuses(
        () -> convert(Amount.class, new Amount(0.1), Narrow.Amount.class),
        "Amount.value: the number does not fit into a float");
  }

  @Test
  void saysThatAConstructorHasBecomeStricter() {
    record Amount(int value) {}
    final class Strict {
      record Amount(int value) {
        Amount {
          if (value < 0) {
            throw new IllegalStateException("negative");
          }
        }
      }
    }

    refuses(
        () -> convert(Amount.class, new Amount(-1), Strict.Amount.class),
        "the constructor of Amount rejects the stored values",
        "negative");
  }
}
