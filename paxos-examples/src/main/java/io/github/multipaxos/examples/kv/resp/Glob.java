package io.github.multipaxos.examples.kv.resp;

/** Matches the patterns of Redis: {@code *}, {@code ?}, {@code [a-z]}, {@code [^a]}, escapes. */
final class Glob {

  private Glob() {}

  /** Returns whether the whole text matches. Never takes longer than the product of the lengths. */
  static boolean matches(String pattern, String text) {
    int at = 0;
    int matched = 0;
    int afterStar = -1;
    int starEnd = 0;
    while (matched < text.length()) {
      if (pattern.startsWith("*", at)) {
        afterStar = ++at;
        starEnd = matched;
        continue;
      }
      at = at < pattern.length() ? step(pattern, at, text.charAt(matched)) : -1;
      matched++;
      if (at < 0) {
        if (afterStar < 0) {
          return false;
        }
        at = afterStar;
        matched = ++starEnd;
      }
    }
    return pattern.chars().skip(at).allMatch(rest -> rest == '*');
  }

  /** Returns the end of the element at the position if it matches the character, or else -1. */
  private static int step(String pattern, int at, char wanted) {
    char first = pattern.charAt(at);
    if (first == '[') {
      return stepOverSet(pattern, at + 1, wanted);
    } else if (first == '\\' && at + 1 < pattern.length()) {
      return pattern.charAt(at + 1) == wanted ? at + 2 : -1;
    }
    return first == '?' || first == wanted ? at + 1 : -1;
  }

  private static int stepOverSet(String pattern, int start, char wanted) {
    boolean isNegated = pattern.startsWith("^", start);
    boolean contains = false;
    int at = isNegated ? start + 1 : start;
    while (at < pattern.length() && pattern.charAt(at) != ']') {
      char from = pattern.charAt(at++);
      char to = from;
      if (from == '\\' && at < pattern.length()) {
        from = pattern.charAt(at++);
        to = from;
      } else if (at + 1 < pattern.length() && pattern.charAt(at) == '-') {
        to = pattern.charAt(at + 1);
        at += 2;
      }
      contains |= Math.min(from, to) <= wanted && wanted <= Math.max(from, to);
    }
    return contains == isNegated ? -1 : Math.min(at + 1, pattern.length());
  }
}
