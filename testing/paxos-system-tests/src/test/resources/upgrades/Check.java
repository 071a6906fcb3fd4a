import java.util.Objects;
import java.util.concurrent.CompletionException;

/** Ends a program whose result is wrong. */
final class Check {
  static void that(String what, boolean isTrue) {
    equal(what, true, isTrue);
  }

  static void equal(String what, Object expected, Object actual) {
    if (!Objects.equals(expected, actual)) {
      throw new IllegalStateException(what + ": " + actual + ", expected " + expected);
    }
  }

  /** Returns the exception with which a call, or the future that it joins, fails. */
  static <T extends Exception> T fails(String what, Class<T> expected, Runnable call) {
    try {
      call.run();
    } catch (RuntimeException e) {
      Throwable cause = e instanceof CompletionException ? e.getCause() : e;
      if (expected.isInstance(cause)) {
        return expected.cast(cause);
      }
      throw new IllegalStateException(what + ": expected " + expected.getName(), cause);
    }
    throw new IllegalStateException(what + ": succeeded, expected " + expected.getName());
  }
}
