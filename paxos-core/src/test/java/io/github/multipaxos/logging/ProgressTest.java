package io.github.multipaxos.logging;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.PrintStream;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

class ProgressTest {

  private final List<String> lines = new ArrayList<>();
  private long seconds;

  private long nanos() {
    return TimeUnit.SECONDS.toNanos(seconds);
  }

  private Progress begin(long total) {
    return new Progress(total, total + " bytes", lines::add, null, this::nanos);
  }

  @Test
  void reportsShareAndTimeLeftEveryTwoSeconds() throws IOException {
    OutputStream to = begin(100).count(OutputStream.nullOutputStream());

    for (seconds = 1; seconds <= 5; seconds++) {
      to.write(new byte[10]);
    }

    assertThat(lines).containsExactly("20 % of 100 bytes, 8 s left", "40 % of 100 bytes, 6 s left");
  }

  @Test
  void countsWhatIsRead() throws IOException {
    InputStream from = begin(40).count(new ByteArrayInputStream(new byte[10]));
    assertThat(from.readNBytes(10)).hasSize(10);
    seconds = 2;

    assertThat(from.read()).isEqualTo(-1);
    assertThat(lines).containsExactly("25 % of 40 bytes, 6 s left");
  }

  @Test
  void isSilentForAShortTaskAndForAnUnknownSize() {
    Progress unknown = begin(0);
    begin(10).add(10);
    seconds = 9;
    unknown.add(10);

    assertThat(lines).isEmpty();
  }

  @Test
  void numbersSteps() {
    Progress progress = begin(3);

    progress.beginStep();
    progress.report("first");
    seconds = 45;
    progress.beginStep();
    progress.report("second");

    assertThat(lines).containsExactly("[1/3] first", "[2/3, 1.5 min left] second");
  }

  @Test
  void redrawsOneLineOnATerminal() {
    ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    PrintStream out = new PrintStream(bytes, true, UTF_8);
    Progress progress = new Progress(400, "400", out::println, out, this::nanos);

    seconds = 1;
    progress.reached(200);
    progress.say("halfway");
    seconds = 3;
    progress.reached(300);
    progress.reached(400);
    seconds = 4;
    progress.reached(399); // from a thread that was overtaken

    assertThat(bytes.toString(UTF_8).replace(System.lineSeparator(), "\n"))
        .isEqualTo(
            """
            \r   [####################....................]       200 of 400, 1 s left
            halfway
            \r   [##############################..........]       300 of 400, 1 s left\
            \r   [########################################]       400 of 400         \s
            """);
  }

  @Test
  void reportsTheActivityOfATaskThatCannotCount() throws InterruptedException {
    BlockingQueue<String> reported = new LinkedBlockingQueue<>();

    try (Progress progress = Progress.every(Duration.ofMillis(1), reported::add)) {
      progress.setActivity(() -> "checking");
      reported.clear();

      assertThat(reported.take()).matches("checking, \\d+ s elapsed");
    }
  }
}
