package io.github.multipaxos.logging;

import java.io.FilterInputStream;
import java.io.FilterOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.PrintStream;
import java.time.Duration;
import java.util.Locale;
import java.util.Timer;
import java.util.TimerTask;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Tells the user of a command how far a long task is: a line every two seconds, and thus none for a
 * short task, or a bar that is redrawn on a terminal. Thread-safe.
 */
public final class Progress implements AutoCloseable {

  private static final long SECOND = 1_000_000_000;
  private static final int BAR_WIDTH = 40;

  private final long total;
  private final String totalText;
  private final Consumer<String> lines;
  private final @Nullable PrintStream terminal;
  private final LongSupplier nanos;
  private final long startNanos;
  private long shownNanos;
  private long done;
  private long stepsBegun;
  private int drawnWidth; // of the unfinished bar; 0 if the cursor is at the start of a line
  private @Nullable Timer timer;
  private Supplier<String> activity = () -> "starting";

  Progress(
      long total,
      String totalText,
      Consumer<String> lines,
      @Nullable PrintStream terminal,
      LongSupplier nanos) {
    this.total = total;
    this.totalText = totalText;
    this.lines = lines;
    this.terminal = terminal;
    this.nanos = nanos;
    this.startNanos = nanos.getAsLong();
    this.shownNanos = startNanos;
  }

  /** Starts a task whose lines read {@code 20 % of 1,000 <what>, 8 s left}. */
  public static Progress of(long total, String what, Consumer<String> lines) {
    return new Progress(
        total, String.format(Locale.ROOT, "%,d %s", total, what), lines, null, System::nanoTime);
  }

  /**
   * Starts a task whose lines read {@code 20 % of 10 MiB <verb>, 8 s left}. Reports nothing if
   * {@code totalBytes} is 0, which stands for an unknown size.
   */
  public static Progress ofBytes(String verb, long totalBytes, Consumer<String> lines) {
    return new Progress(
        totalBytes, (totalBytes >> 20) + " MiB " + verb, lines, null, System::nanoTime);
  }

  /** Starts a task that is shown as a bar on a terminal. */
  public static Progress bar(long total, PrintStream terminal) {
    return new Progress(
        total,
        String.format(Locale.ROOT, "%,d", total),
        terminal::println,
        terminal,
        System::nanoTime);
  }

  /**
   * Starts a task of unknown size. A thread reports its {@linkplain #setActivity activity} and the
   * elapsed time until {@link #close}, which only this kind of task needs.
   */
  public static Progress every(Duration period, Consumer<String> lines) {
    Progress progress = of(0, "", lines);
    progress.startTimer(period.toMillis());
    return progress;
  }

  private synchronized void startTimer(long millis) {
    TimerTask task =
        new TimerTask() {
          @Override
          public void run() {
            reportActivity();
          }
        };
    timer = new Timer("progress", true);
    timer.schedule(task, millis, millis);
  }

  private synchronized void reportActivity() {
    if (timer != null) {
      say(activity.get() + ", " + (nanos.getAsLong() - startNanos) / SECOND + " s elapsed");
    }
  }

  /** Sets what a task of unknown size is doing. The supplier is called on another thread. */
  public synchronized void setActivity(Supplier<String> activity) {
    this.activity = activity;
  }

  /** Adds {@code count} to the completed work, and reports it if a report is due. */
  public synchronized void add(long count) {
    reached(done + count);
  }

  /** Raises the completed work to {@code count}, and reports it if a report is due. */
  public synchronized void reached(long count) {
    boolean completes = done < total && count >= total;
    done = Math.max(done, count);
    long now = nanos.getAsLong();
    if (terminal == null && total > 0 && now - shownNanos >= 2 * SECOND) {
      shownNanos = now;
      say(share(100) + " % of " + totalText + timeLeft());
    } else if (terminal != null
        && (completes || (done < total && now - shownNanos >= SECOND / 20))) {
      shownNanos = now;
      draw(terminal);
    }
  }

  private void draw(PrintStream to) {
    String bar = "#".repeat(share(BAR_WIDTH)) + ".".repeat(BAR_WIDTH - share(BAR_WIDTH));
    String line =
        String.format(Locale.ROOT, "   [%s] %,9d of %s%s", bar, done, totalText, timeLeft());
    to.print("\r" + line + " ".repeat(Math.max(0, drawnWidth - line.length())));
    drawnWidth = line.length();
    if (done >= total) {
      endBar();
    }
    to.flush();
  }

  private void endBar() {
    if (drawnWidth > 0) {
      drawnWidth = 0;
      lines.accept("");
    }
  }

  /** Begins the next step of a task that consists of a few long ones. Prints nothing. */
  public synchronized void beginStep() {
    done = stepsBegun++;
  }

  /** Prints {@code [2/12, 3.5 min left] <doing>} for the current step at once. */
  public synchronized void report(String doing) {
    say("[" + stepsBegun + "/" + total + timeLeft() + "] " + doing);
  }

  /** Prints a line at once, below the bar if there is one. */
  public synchronized void say(String text) {
    endBar();
    lines.accept(text);
  }

  private int share(int whole) {
    return (int) Math.min(whole, (double) whole * done / total);
  }

  private String timeLeft() {
    if (done <= 0 || done >= total) {
      return "";
    }
    double seconds = (double) (nanos.getAsLong() - startNanos) / SECOND * (total - done) / done;
    return seconds < 60
        ? String.format(Locale.ROOT, ", %.0f s left", Math.ceil(seconds))
        : String.format(Locale.ROOT, ", %.1f min left", seconds / 60);
  }

  @Override
  public synchronized void close() {
    if (timer != null) {
      timer.cancel();
      timer = null;
    }
  }

  /** Wraps a stream so that the bytes read from it count as progress. */
  public InputStream count(InputStream from) {
    return new FilterInputStream(from) {
      @Override
      public int read() throws IOException {
        int next = in.read();
        add(next < 0 ? 0 : 1);
        return next;
      }

      @Override
      public int read(byte[] into, int offset, int length) throws IOException {
        int count = in.read(into, offset, length);
        add(Math.max(0, count));
        return count;
      }
    };
  }

  /** Wraps a stream so that the bytes written to it count as progress. */
  public OutputStream count(OutputStream to) {
    return new FilterOutputStream(to) {
      @Override
      public void write(int next) throws IOException {
        out.write(next);
        add(1);
      }

      @Override
      public void write(byte[] from, int offset, int length) throws IOException {
        out.write(from, offset, length);
        add(length);
      }
    };
  }
}
