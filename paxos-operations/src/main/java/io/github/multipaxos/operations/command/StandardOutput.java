package io.github.multipaxos.operations.command;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.OutputStream;
import java.io.OutputStreamWriter;
import java.io.PrintWriter;
import java.nio.charset.Charset;

/** The output of the process, in the charset of its locale. */
final class StandardOutput extends PrintWriter {
  private final PrintWriter inUtf8;

  StandardOutput(OutputStream bytes, Charset locale) {
    // Without a locale, the default would print question marks for names and values.
    super(new OutputStreamWriter(bytes, locale.equals(US_ASCII) ? UTF_8 : locale));
    inUtf8 = new PrintWriter(new OutputStreamWriter(bytes, UTF_8));
  }

  /** Returns a writer to the same place, for a file whose charset must not follow the locale. */
  static PrintWriter inUtf8(PrintWriter out) {
    return out instanceof StandardOutput standard ? standard.inUtf8 : out;
  }
}
