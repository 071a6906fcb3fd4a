import java.util.Objects;

/** Ends a program whose result is wrong. */
final class Check {
  static void equal(String what, Object expected, Object actual) {
    if (!Objects.equals(expected, actual)) {
      throw new IllegalStateException(what + ": " + actual + ", expected " + expected);
    }
  }
}
