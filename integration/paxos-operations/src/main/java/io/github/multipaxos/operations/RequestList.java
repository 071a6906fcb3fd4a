package io.github.multipaxos.operations;

import io.github.multipaxos.client.port.CallSource.RequestType;
import io.github.multipaxos.operations.json.PlainJson;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Lists the types of requests that a service takes, each with an example. */
final class RequestList {

  private RequestList() {}

  static HttpAnswer json(Collection<RequestType> types) {
    Object list = Map.of("requests", types.stream().map(RequestList::entryOf).toList());
    return new HttpAnswer(200, HttpAnswer.JSON, PlainJson.write(list) + "\n");
  }

  private static Map<String, @Nullable Object> entryOf(RequestType type) {
    Map<String, @Nullable Object> entry = new LinkedHashMap<>();
    entry.put("name", type.name());
    entry.put("kind", kindOf(type));
    entry.put("example", type.example());
    return entry;
  }

  /** An example is never cut off, so that it can be copied. */
  static HttpAnswer text(Collection<RequestType> types) {
    if (types.isEmpty()) {
      return HttpAnswer.text("no request of this service implements Command or Query\n");
    }
    int width = types.stream().mapToInt(it -> it.name().length()).reduce(7, Math::max);
    return HttpAnswer.text(
        line("request", width, "kind", "example")
            + types.stream()
                .map(it -> line(it.name(), width, kindOf(it), PlainJson.write(it.example())))
                .collect(Collectors.joining()));
  }

  private static String line(String name, int width, String kind, String example) {
    return padded(name, width) + padded(kind, "command".length()) + example + "\n";
  }

  private static String padded(String text, int width) {
    return text + " ".repeat(width - text.length() + 2);
  }

  private static String kindOf(RequestType type) {
    return type.isCommand() ? "command" : "query";
  }
}
