import com.fasterxml.jackson.core.*;
import java.io.IOException;
import java.util.*;

/** Reads JSON as a program should: by the names of the fields, so that a later release may add some. */
final class Json {

  /** Returns the values at these paths, such as /value/mail, with a line for each JSON value in the text. */
  static List<String> pick(String text, String... paths) throws IOException {
    return parse(text).stream().map(fields -> line(fields, "", paths)).toList();
  }

  /** Returns the values at these paths, with a line for each element of an array. */
  static List<String> pickEach(String text, String array, String... paths) throws IOException {
    Map<String, String> fields = parse(text).get(0);
    List<String> lines = new ArrayList<>();
    for (int i = 0; fields.containsKey(array + "/" + i + paths[0]); i++) lines.add(line(fields, array + "/" + i, paths));
    return lines;
  }

  private static String line(Map<String, String> fields, String prefix, String... paths) {
    return String.join(" ", Arrays.stream(paths).map(path -> fields.get(prefix + path)).toList());
  }

  private static List<Map<String, String>> parse(String text) throws IOException {
    List<Map<String, String>> values = new ArrayList<>();
    Map<String, String> fields = new HashMap<>();
    try (JsonParser parser = new JsonFactory().createParser(text)) {
      for (JsonToken token; (token = parser.nextToken()) != null; ) {
        if (token.isScalarValue()) fields.put(parser.getParsingContext().pathAsPointer().toString(), parser.getText());
        if (parser.getParsingContext().inRoot()) {
          values.add(fields);
          fields = new HashMap<>();
        }
      }
    }
    return values;
  }
}
