package io.github.multipaxos.coordination.machine;

import com.google.protobuf.MessageLite;
import java.util.Map;
import java.util.NavigableMap;
import java.util.function.BiFunction;
import java.util.function.Consumer;

/** Cuts a listing into replies of a bounded size. */
final class Page {

  private Page() {}

  /** Passes on the next values whose keys have a prefix, and returns whether more follow. */
  static <V, M extends MessageLite> boolean fill(
      NavigableMap<String, V> all,
      String prefix,
      String after,
      BiFunction<String, V, M> describe,
      Consumer<M> page) {
    long bytes = 0;
    Map<String, V> rest =
        after.compareTo(prefix) < 0 ? all.tailMap(prefix, true) : all.tailMap(after, false);
    for (Map.Entry<String, V> next : rest.entrySet()) {
      if (!next.getKey().startsWith(prefix)) {
        break;
      } else if (bytes >= Limits.PAGE_BYTES) {
        return true;
      }
      M described = describe.apply(next.getKey(), next.getValue());
      bytes += described.getSerializedSize() + Integer.BYTES;
      page.accept(described);
    }
    return false;
  }
}
