package io.github.multipaxos.testkit.disk;

import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/** A finding about the store under test, which ends the check. */
final class Defect extends RuntimeException {

  private static final long serialVersionUID = 1L;

  Defect(String symptom, String likelyCause) {
    this(symptom, likelyCause, null);
  }

  Defect(String symptom, String likelyCause, @Nullable Throwable thrown) {
    super(symptom + "\nlikely cause: " + likelyCause, thrown);
  }

  /** Describes a digest or a list of results, shortened to fit a message. */
  static String show(@Nullable Object value) {
    String listed = Arrays.deepToString(new @Nullable Object[] {value});
    String text = listed.substring(1, listed.length() - 1);
    return text.length() <= 300 ? text : text.substring(0, 300) + "…";
  }
}
