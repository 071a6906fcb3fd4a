package io.github.multipaxos.commit;

import io.github.multipaxos.Codec;
import io.github.multipaxos.ErrorCodes;
import io.github.multipaxos.RejectedException;
import io.github.multipaxos.client.Answer;
import io.github.multipaxos.coordination.Config;
import io.github.multipaxos.coordination.Coordination;
import io.github.multipaxos.coordination.proto.Entry;
import io.github.multipaxos.coordination.proto.Reply;
import io.github.multipaxos.coordination.proto.Request;
import java.security.SecureRandom;
import java.util.HexFormat;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Names the history of the cluster, by a random id in an entry. A missing decision proves a
 * rollback only in the history in which the transaction began: a restored or recovered cluster has
 * lost its last decisions, so it must draw another id.
 */
final class History {

  static final String KEY = "xa/history";

  private static final int ATTEMPTS = 5;
  private static final Pattern FORM = Pattern.compile("([0-9a-f]{12}) (.+)");
  private static final Request READ =
      Request.newBuilder().setName(KEY).setGet(Request.Get.getDefaultInstance()).build();

  private History() {}

  /** Returns the id by a linearizable read, and draws one if there is none for this history. */
  static String of(Coordination coordination) {

    Config<String> config = coordination.config(Codec.strings());
    for (int attempt = 0; attempt < ATTEMPTS; attempt++) {
      Answer<Reply> answer = Threads.join(coordination.client().query(READ));
      String cluster = coordination.client().cluster().orElseThrow(); // a recovery changes it
      Entry entry =
          answer.value().getEntriesList().stream().findFirst().orElse(Entry.getDefaultInstance());
      Matcher parts = FORM.matcher(entry.getValue().toStringUtf8());
      // A version is the time of the write in microseconds, and the slots of a restored cluster
      // begin at the time of the restore. Slots rise too slowly to overtake it otherwise.
      boolean isRestored = answer.slot() >= entry.getVersion();
      if (parts.matches() && !isRestored && cluster.equals(parts.group(2))) {
        return parts.group(1);
      }
      String value = draw() + " " + cluster;
      var _ = Threads.join(config.compareAndSet(KEY, entry.getVersion(), value));
    }
    throw new RejectedException(
        ErrorCodes.OVERLOADED,
        "the entry '" + KEY + "' does not stay valid; if this lasts, check the members' clocks");
  }

  private static String draw() {
    byte[] bytes = new byte[6];
    new SecureRandom().nextBytes(bytes);
    return HexFormat.of().formatHex(bytes);
  }
}
