package io.github.multipaxos.examples.kv.resp;

import io.github.multipaxos.examples.kv.store.Reply;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Map;

/**
 * The replies of those commands of a transaction that are not written to the log, such as {@code
 * PING} or a command with an invalid argument.
 *
 * @param byPosition the replies by the position of their command in the transaction, from 0
 */
record KnownReplies(Map<Integer, Reply> byPosition) {

  static final KnownReplies NONE = new KnownReplies(Map.of());

  /** Returns the reply of the whole transaction, given that of the store. */
  Reply addTo(Reply stored) {
    if (byPosition.isEmpty() || !(stored instanceof Reply.Array applied)) {
      return stored;
    }
    List<Reply> all = new ArrayList<>();
    Iterator<Reply> rest = applied.elements().iterator();
    while (rest.hasNext() || byPosition.containsKey(all.size())) {
      Reply known = byPosition.get(all.size());
      all.add(known != null ? known : rest.next());
    }
    return new Reply.Array(all);
  }
}
