package io.github.multipaxos.replica;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.multipaxos.Moment;
import io.github.multipaxos.request.Command;
import io.github.multipaxos.table.Table;
import io.github.multipaxos.testkit.process.Jvm;
import io.github.multipaxos.watch.Feed;
import io.github.multipaxos.watch.Update;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

/** Events for each of which ZGC takes a page of 2 MiB. */
class PaddedEventsTest {

  private static final int SLOTS = 12;

  record State(Table<String, String> rows) {}

  sealed interface Request {}

  record Nothing() implements Request, Command<Tables, String> {
    @Override
    public String applyTo(Tables machine, Moment at) {
      return "";
    }
  }

  static final class Tables extends TableMachine<State, Request, Object> {}

  record Count(long value) {}

  static final class Records extends RecordMachine<Count, String, String> {
    Records() {
      super(new Count(0));
    }

    @Override
    public String apply(String command, Moment at) {
      return command;
    }
  }

  /** Prints how many events each kind of machine retains, and the size that replicas agree on. */
  public static void main(String[] arguments) {
    for (Feed<Object> feed : List.of(new Tables().feed(), new Records().feed())) {
      Feed.Driver driver = feed.driver();
      driver.onRestore(new Moment(0, 0));
      long published = 0;
      for (int slot = 1; slot <= SLOTS; slot++) {
        driver.beforeSlot();
        feed.publish("key", "x".repeat(530_000));
        published = driver.publishedBytes();
        driver.afterSlot(new Moment(slot, 0));
      }
      long retained =
          LongStream.range(0, SLOTS)
              .mapToObj(after -> feed.reader("", after, () -> {}).poll(event -> true))
              .filter(Update.Events.class::isInstance)
              .count();
      System.out.println(retained + " events of " + published / 1000 + " kB");
    }
  }

  @Test
  void countsThePagesForTheRetentionAndForNothingReplicated() throws Exception {
    Jvm jvm = Jvm.with(List.of("-Xmx128m", "-XX:+UseZGC", "-XX:TieredStopAtLevel=1"));
    Process child = jvm.main(PaddedEventsTest.class).builder().redirectErrorStream(true).start();

    String output = new String(child.getInputStream().readAllBytes(), StandardCharsets.UTF_8);

    assertThat(output.lines()).endsWith("7 events of 530 kB", "7 events of 530 kB");
  }
}
