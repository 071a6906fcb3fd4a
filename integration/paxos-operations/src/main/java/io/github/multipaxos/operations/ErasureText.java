package io.github.multipaxos.operations;

import io.github.multipaxos.Erasure;
import io.github.multipaxos.ErasureOptions;
import io.github.multipaxos.model.NodeId;
import io.github.multipaxos.operations.json.Json;
import io.github.multipaxos.text.parse.Values;
import java.util.Collection;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;

/** The requests and the answers of the route {@code /erase}. */
final class ErasureText {

  /** The status of an answer that names something which is not erased, or not yet. */
  private static final int INCOMPLETE = 202;

  private ErasureText() {}

  /** Reads the words of a request. */
  static ErasureOptions parse(List<String> words) {
    ErasureOptions options = ErasureOptions.defaults();
    for (Iterator<String> each = words.iterator(); each.hasNext(); ) {
      String word = each.next().toLowerCase(Locale.ROOT).replaceFirst("^--", "");
      if (word.equals("set-aside")) {
        options = options.withSetAside();
      } else if (word.equals("timeout") && each.hasNext()) {
        options = options.withTimeout(Values.duration(each.next()));
      } else {
        throw new IllegalArgumentException(
            "nothing was erased: the request may have only 'set-aside', and 'timeout' with a time");
      }
    }
    return options;
  }

  static HttpAnswer answer(Erasure erasure, boolean isJson) {
    Map<String, Object> json = new LinkedHashMap<>();
    json.put("message", erasure.toString());
    json.put("complete", erasure.isComplete());
    json.put("slot", erasure.slot());
    json.put("erased", ids(erasure.erased()));
    json.put("remainders", erasure.remainders().stream().map(ErasureText::json).toList());
    return answer(erasure.isComplete(), json, isJson);
  }

  private static Map<String, Object> json(Erasure.Remainder remainder) {
    Map<String, Object> json = new LinkedHashMap<>();
    json.put("member", remainder.member().value());
    json.put("code", remainder.code());
    json.put("message", remainder.message());
    return json;
  }

  /** Says who has yet to finish. */
  static HttpAnswer progress(Set<NodeId> erasing, boolean isJson) {
    Map<String, Object> json = new LinkedHashMap<>();
    json.put(
        "message",
        erasing.isEmpty()
            ? "no member has an erasure to finish"
            : "the members " + erasing + " have yet to finish the erasure");
    json.put("erasing", ids(erasing));
    return answer(erasing.isEmpty(), json, isJson);
  }

  private static HttpAnswer answer(boolean isComplete, Map<String, Object> json, boolean isJson) {
    int status = isComplete ? 200 : INCOMPLETE;
    return isJson
        ? new HttpAnswer(status, HttpAnswer.JSON, Json.of(json))
        : new HttpAnswer(status, HttpAnswer.TEXT, json.get("message") + "\n");
  }

  private static List<Integer> ids(Collection<NodeId> members) {
    return members.stream().map(NodeId::value).toList();
  }
}
