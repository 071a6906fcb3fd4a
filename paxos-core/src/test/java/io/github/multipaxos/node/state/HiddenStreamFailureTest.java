package io.github.multipaxos.node.state;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.github.multipaxos.Moment;
import io.github.multipaxos.Snapshot;
import io.github.multipaxos.StateMachine;
import io.github.multipaxos.node.base.StateMachineFailure;
import io.github.multipaxos.node.replicated.ReplicatedState;
import java.io.ByteArrayInputStream;
import java.io.DataOutputStream;
import java.io.FilterInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.PrintStream;
import java.io.UncheckedIOException;
import java.util.Scanner;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A stream that has failed counts as failed, whatever the application does with the exception. */
class HiddenStreamFailureTest {

  private static final String LINES = "a line\n".repeat(1000);

  private final IOException fault = new IOException("the disk has failed");

  private record Machine(Snapshot snapshot, Consumer<InputStream> reader)
      implements StateMachine<String, String> {
    @Override
    public String apply(String command, Moment at) {
      return command;
    }

    @Override
    public void restore(InputStream in) {
      reader.accept(in);
    }
  }

  /** Fails once, in the first operation of one kind after it is armed. */
  private final class Disk extends OutputStream {
    private String failing = "";
    private boolean isUnchecked;

    private void perform(String operation) throws IOException {
      if (operation.equals(failing)) {
        failing = "";
        if (isUnchecked) {
          throw new UncheckedIOException(fault);
        }
        throw fault;
      }
    }

    @Override
    public void write(int value) throws IOException {
      perform("byte");
    }

    @Override
    public void write(byte[] bytes, int offset, int count) throws IOException {
      perform("bytes");
    }

    @Override
    public void flush() throws IOException {
      perform("flush");
    }

    @Override
    public void close() throws IOException {
      perform("close");
    }
  }

  private static ReplicatedState<String, String> stateOf(
      Snapshot snapshot, Consumer<InputStream> reader) {
    return Pages.stateOf(Pages.settings("1=a:1", new Machine(snapshot, reader)));
  }

  private static void write(Snapshot snapshot, Disk to) throws IOException {
    stateOf(snapshot, in -> {}).capture().writeTo(new DataOutputStream(to));
  }

  @ParameterizedTest
  @ValueSource(strings = {"byte", "bytes", "flush", "close"})
  void failsASnapshotThatAPrintStreamHasWritten(String operation) {
    Disk disk = new Disk();
    Snapshot printed =
        out -> {
          disk.failing = operation;
          try (PrintStream text = new PrintStream(out, false, UTF_8)) {
            text.write('a');
            text.print(LINES);
            text.flush();
          }
        };

    assertThatThrownBy(() -> write(printed, disk)).isSameAs(fault);
  }

  /** The stream of another {@code DurableLog} may throw anything. */
  @Test
  void failsASnapshotThatHasCaughtAnUncheckedException() {
    Disk disk = new Disk();
    Snapshot careless =
        out -> {
          disk.failing = "byte";
          disk.isUnchecked = true;
          assertThatThrownBy(() -> out.write(1)).isInstanceOf(UncheckedIOException.class);
        };

    assertThatThrownBy(() -> write(careless, disk)).cause().isSameAs(fault);
  }

  /** Returns a snapshot of the lines in which one read near the end fails. */
  private InputStream failingSnapshot() throws IOException {
    Snapshot lines = out -> out.write(LINES.getBytes(UTF_8));
    byte[] whole = CheckpointTest.written(stateOf(lines, in -> {}).capture());
    return new FilterInputStream(new ByteArrayInputStream(whole)) {
      private boolean hasFailed;

      @Override
      public int read(byte[] to, int offset, int count) throws IOException {
        if (!hasFailed && in.available() < LINES.length() / 2) {
          hasFailed = true;
          throw fault;
        }
        return in.read(to, offset, Math.min(count, 100));
      }
    };
  }

  @Test
  void failsARestoreThatAScannerHasRead() throws IOException {
    long[] words = {0};
    var state = stateOf(out -> {}, in -> words[0] = new Scanner(in, UTF_8).tokens().count());
    InputStream snapshot = failingSnapshot();

    assertThatThrownBy(() -> state.restore(snapshot))
        .isInstanceOf(StateMachineFailure.class)
        .hasCause(fault);
    assertThat(words[0]).isBetween(1L, 1999L);
  }

  @Test
  void namesTheFailureOfTheStreamInsteadOfItsConsequence() throws IOException {
    var state =
        stateOf(
            out -> {},
            in -> {
              Scanner text = new Scanner(in, UTF_8);
              for (int line = 0; line < 1000; line++) {
                text.nextLine();
              }
            });
    InputStream snapshot = failingSnapshot();

    assertThatThrownBy(() -> state.restore(snapshot)).hasMessageContaining("the disk has failed");
  }
}
