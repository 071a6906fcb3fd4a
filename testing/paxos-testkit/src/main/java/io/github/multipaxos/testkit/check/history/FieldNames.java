package io.github.multipaxos.testkit.check.history;

import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Tells misspelt fields from those that a recorder has added. A value or a key may be omitted, so a
 * misspelt one would otherwise go unnoticed, and the violation with it.
 */
final class FieldNames {

  private static final List<String> KNOWN =
      List.of("process", "type", "op", "key", "value", "time");
  private static final Map<String, String> SHORT_FORMS = Map.of("val", "value", "k", "key");

  /** The events whose value the built-in models use, and accept as null if it is missing. */
  private static final Set<String> WITH_VALUE =
      Set.of("INVOKE write", "OK read", "OK cas", "OK add");

  /** Bounds the memory for a file in which every line has fields with new names. */
  private static final int MOST_NAMES = 1000;

  private final Set<String> besideValue = new HashSet<>();
  private final Set<String> eventsWithValue = new HashSet<>();
  private final Map<String, Map<String, Long>> firstLines = new LinkedHashMap<>();

  /** Returns the error if one of the fields of a line resembles a field that it lacks, or null. */
  static @Nullable String misspellingIn(List<String> names) {
    for (String name : names) {
      if (KNOWN.contains(name)) {
        continue;
      }
      String plain = name.strip().toLowerCase(Locale.ROOT);
      for (String known : KNOWN) {
        if (!names.contains(known)
            && (known.equals(SHORT_FORMS.get(plain)) || isTypo(plain, known))) {
          return "the line has \""
              + Texts.brief(name)
              + "\" and no \""
              + known
              + "\"; correct the name, or write both fields";
        }
      }
    }
    return null;
  }

  /** Returns whether at most one letter is added, missing, wrong, or swapped with the next. */
  private static boolean isTypo(String name, String known) {
    int start = 0;
    int end = name.length();
    int knownEnd = known.length();
    while (start < end && start < knownEnd && name.charAt(start) == known.charAt(start)) {
      start++;
    }
    while (start < end && start < knownEnd && name.charAt(end - 1) == known.charAt(knownEnd - 1)) {
      end--;
      knownEnd--;
    }
    boolean isSwap =
        end - start == 2
            && knownEnd == end
            && name.charAt(start) == known.charAt(start + 1)
            && name.charAt(start + 1) == known.charAt(start);
    return isSwap || Math.max(end, knownEnd) - start <= 1;
  }

  /** Records the fields of a line. */
  void add(HistoryEvent line, List<String> names, long number) {
    String event = line.type() + " " + line.op();
    boolean hasValue = names.contains("value");
    if (hasValue && WITH_VALUE.contains(event)) {
      eventsWithValue.add(event);
    }
    for (String name : names) {
      if (hasValue && besideValue.size() < MOST_NAMES) {
        besideValue.add(name);
      } else if (!hasValue && WITH_VALUE.contains(event) && !KNOWN.contains(name)) {
        Map<String, Long> lines = firstLines.computeIfAbsent(event, any -> new LinkedHashMap<>());
        if (lines.size() < MOST_NAMES) {
          lines.putIfAbsent(name, number);
        }
      }
    }
  }

  /**
   * Refuses a file in which a kind of event never has a value, but has another field that never
   * occurs beside a value. That field may be the value under another name, such as "result".
   */
  void requireValues(String source) throws MalformedHistoryException {
    for (Map.Entry<String, Map<String, Long>> event : firstLines.entrySet()) {
      Map<String, Long> suspects = new LinkedHashMap<>(event.getValue());
      suspects.keySet().removeAll(besideValue);
      if (!eventsWithValue.contains(event.getKey()) && !suspects.isEmpty()) {
        throw new MalformedHistoryException(
            source,
            suspects.values().iterator().next(),
            "no '"
                + event.getKey().toLowerCase(Locale.ROOT)
                + "' event has a \"value\", but there are the unknown fields "
                + Texts.brief(suspects.keySet().toString())
                + "; name the field \"value\", or write \"value\":null if there is none");
      }
    }
  }
}
