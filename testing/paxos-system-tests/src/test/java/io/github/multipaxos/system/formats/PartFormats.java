package io.github.multipaxos.system.formats;

import static io.github.multipaxos.system.formats.Values.TIME_MILLIS;
import static org.assertj.core.api.Assertions.assertThat;

import io.github.multipaxos.Codec;
import io.github.multipaxos.Moment;
import io.github.multipaxos.Timers;
import io.github.multipaxos.Tokens;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.util.List;

/** The parts that the library offers for the snapshots of applications. */
final class PartFormats {

  private PartFormats() {}

  static List<Format> all() {
    return List.of(
        new Format("timers", Format.number(Timers.class, "FORMAT"))
            .example("timers", PartFormats::timers, PartFormats::fire),
        new Format("tokens").example("tokens", PartFormats::tokens, PartFormats::rise));
  }

  private static byte[] timers() throws IOException {
    Timers<String> timers = new Timers<>();
    timers.schedule("a", TIME_MILLIS + 5);
    timers.schedule("later", TIME_MILLIS);
    timers.schedule("früher", TIME_MILLIS);
    return Values.bytesOf(timers.snapshot(Codec.strings()));
  }

  private static void fire(byte[] snapshot) throws IOException {
    Timers<String> timers = new Timers<>();
    timers.restore(new ByteArrayInputStream(snapshot), Codec.strings());

    Moment at = new Moment(1, TIME_MILLIS);
    assertThat(timers.pollDue(at)).contains("früher");
    assertThat(timers.pollDue(at)).contains("later");
    assertThat(timers.pollDue(at)).isEmpty();
    assertThat(timers.deadlineMillis("a")).hasValue(TIME_MILLIS + 5);
  }

  private static byte[] tokens() throws IOException {
    Tokens tokens = new Tokens();
    tokens.next(new Moment(1, TIME_MILLIS), 3);
    return Values.bytesOf(tokens.snapshot());
  }

  private static void rise(byte[] snapshot) throws IOException {
    Tokens tokens = new Tokens();
    tokens.restore(new ByteArrayInputStream(snapshot));

    assertThat(tokens.next(new Moment(2, TIME_MILLIS))).isEqualTo(TIME_MILLIS * 1000 + 3);
  }
}
