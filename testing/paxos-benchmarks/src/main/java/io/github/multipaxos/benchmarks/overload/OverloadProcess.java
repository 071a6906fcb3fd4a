package io.github.multipaxos.benchmarks.overload;

import static io.github.multipaxos.benchmarks.overload.Timeline.SLOTS_PER_SECOND;

import io.github.multipaxos.benchmarks.overload.Timeline.Count;
import io.github.multipaxos.testkit.process.Answers;
import io.github.multipaxos.testkit.process.Line;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.OptionalInt;

/** A process that overloads one new cluster once, and replies with the cells of its row. */
final class OverloadProcess implements Answers {

  /** The names of the cells in the reply, which head the columns. */
  static final List<String> COLUMNS =
      List.of(
          "offered",
          "capacity/s",
          "succeeds",
          "in the last third",
          "unknown %",
          "other rejections",
          "leader changes",
          "jeopardy",
          "usual ms",
          "normal after s");

  private static final int MOST_ROUNDS = 30;
  private static final int USUAL_SLOTS = 2 * SLOTS_PER_SECOND;
  private static final int BRIEF_SLOTS = 2 * SLOTS_PER_SECOND;
  private static final int WATCHED_SLOTS = 12 * SLOTS_PER_SECOND;
  private static final int DRAIN_SLOTS = 6 * SLOTS_PER_SECOND; // beyond the longest timeout

  private final Row row;
  private final int groups;
  private final Target target;

  private OverloadProcess(Row row, int groups, Path directory) throws Exception {
    this.row = row;
    this.groups = groups;
    this.target = new Target(row, groups, directory);
  }

  /** The arguments are the row, the number of groups and the directory. */
  public static void main(String[] args) {
    Path directory = Path.of(args[2]);
    Answers.serve(
        directory,
        () -> new OverloadProcess(Row.valueOf(args[0]), Integer.parseInt(args[1]), directory));
  }

  @Override
  public Line answer(Line request) throws IOException {
    int warmup = request.count("warmup") * SLOTS_PER_SECOND / (row.sleeps() ? 5 : 1);
    int slots = request.count("seconds") * SLOTS_PER_SECOND;
    int measured = Math.max(SLOTS_PER_SECOND, slots / 7);
    Timeline timeline =
        new Timeline(warmup + MOST_ROUNDS * measured + USUAL_SLOTS + slots + WATCHED_SLOTS);
    OpenLoop loop = new OpenLoop(target::call, timeline);

    loop.keep(row.window(groups, 0), warmup);
    double capacity = capacity(loop, timeline, measured);
    target.useTimeoutOfRow();
    int from = loop.offer(capacity / 2, USUAL_SLOTS, row.retries());
    target.takeLeaderChanges();
    int length = row == Row.RETRIES ? Math.min(slots, BRIEF_SLOTS) : slots;
    int to = loop.offer(capacity * request.count("load"), length, row.retries());
    // The first half still has the backlog of the closed loop.
    double usualNanos = timeline.meanLatencyNanos(from - USUAL_SLOTS / 2, from);
    OptionalInt normal = OptionalInt.empty();
    for (int now = to; normal.isEmpty() && now < to + WATCHED_SLOTS; ) {
      now = loop.offer(capacity / 2, SLOTS_PER_SECOND, row.retries());
      normal = timeline.firstNormal(to, now, usualNanos);
    }
    loop.drain(DRAIN_SLOTS);

    List<Object> cells =
        List.of(
            decimal(timeline.perSecond(Count.OFFERED, from, to) / capacity),
            Math.round(capacity),
            decimal(timeline.perSecond(Count.ANSWERED, from, to) / capacity),
            decimal(timeline.perSecond(Count.ANSWERED, to - length / 3, to) / capacity),
            decimal(100 * timeline.unknownShare(from, to)),
            timeline.sum(Count.REFUSED, from, to),
            target.takeLeaderChanges(),
            row.clients() == 0 ? "" : target.wasInJeopardy() ? "yes" : "no",
            decimal(usualNanos / 1e6),
            normal.isPresent()
                ? Double.toString((double) (normal.getAsInt() - to) / SLOTS_PER_SECOND)
                : "> " + (WATCHED_SLOTS / SLOTS_PER_SECOND - 1));
    Line reply = Line.of("cells");
    for (int i = 0; i < cells.size(); i++) {
      reply = reply.with(Integer.toString(i), cells.get(i));
    }
    return reply;
  }

  /** Measures the closed loop until its rate stops rising, and returns the highest. */
  private double capacity(OpenLoop loop, Timeline timeline, int slots) throws IOException {
    double highest = 0;
    int steady = 0;
    for (int round = 0; round < MOST_ROUNDS; round++) {
      int end = loop.keep(row.window(groups, highest), slots);
      double rate = timeline.perSecond(Count.ANSWERED, end - slots, end);
      steady = rate < 1.1 * highest ? steady + 1 : 0;
      highest = Math.max(rate, highest);
      if (steady == row.steadyRounds()) {
        return highest;
      }
    }
    throw new IOException("the closed loop found no steady rate; use a longer --warmup");
  }

  private static String decimal(double value) {
    return String.format(Locale.ROOT, "%.2f", value);
  }
}
