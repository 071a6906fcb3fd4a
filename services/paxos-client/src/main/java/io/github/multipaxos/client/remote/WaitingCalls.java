package io.github.multipaxos.client.remote;

import io.github.multipaxos.ErrorCodes;
import io.github.multipaxos.RejectedException;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * The calls that wait for a connection, or for room on it. They keep their order, except that the
 * others pass queries that wait for the answers to earlier queries (rule BD4). Used only by the
 * client's event loop.
 */
final class WaitingCalls {

  // These limits hold for the queries, and once more for the other calls.
  private static final int MAX_CALLS = 10_000;
  private static final long MAX_BYTES = 64 << 20;

  private final Line queries = new Line();
  private final Line others = new Line();
  private long turns;

  private static final class Line {
    final Set<Call<?>> calls = new LinkedHashSet<>();
    long bytes;

    @Nullable Call<?> first() {
      return calls.isEmpty() ? null : calls.iterator().next();
    }
  }

  private Line lineOf(Call<?> call) {
    return call.isQuery ? queries : others;
  }

  boolean isFullFor(Call<?> call) {
    Line line = lineOf(call);
    return line.calls.size() >= MAX_CALLS || line.bytes >= MAX_BYTES;
  }

  RejectedException overload(Call<?> call) {
    Line line = lineOf(call);
    return new RejectedException(
        ErrorCodes.OVERLOADED,
        line.calls.size()
            + " requests of this client, with "
            + (line.bytes >> 20)
            + " MiB, wait to be sent; retry after a pause");
  }

  void add(Call<?> call) {
    call.turn = ++turns;
    lineOf(call).calls.add(call);
    lineOf(call).bytes += call.size;
  }

  void remove(Call<?> call) {
    if (lineOf(call).calls.remove(call)) {
      lineOf(call).bytes -= call.size;
    }
  }

  /** Returns the call that gets the next room on a connection; null if none may have it. */
  @Nullable Call<?> next(ServerConnection connection) {
    Call<?> query = queries.first();
    Call<?> other = others.first();
    return query == null
            || connection.exceedsShareOfQueries(query)
            || (other != null && other.turn < query.turn)
        ? other
        : query;
  }

  @Nullable Call<?> firstOpen() {
    return others.calls.stream().filter(it -> it.isOpen).findFirst().orElse(null);
  }

  List<Call<?>> takeAll() {
    List<Call<?>> all = new ArrayList<>(others.calls);
    all.addAll(queries.calls);
    all.forEach(this::remove);
    return all;
  }
}
