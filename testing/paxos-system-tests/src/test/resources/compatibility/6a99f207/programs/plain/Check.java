/** Ends a program whose result is wrong. */
final class Check {
  static void equal(String what, long expected, long actual) {
    if (actual != expected) {
      throw new IllegalStateException(what + " is " + actual + ", expected " + expected);
    }
  }
}
