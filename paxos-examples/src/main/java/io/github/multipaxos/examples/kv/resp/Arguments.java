package io.github.multipaxos.examples.kv.resp;

import io.github.multipaxos.examples.kv.store.Blob;
import io.github.multipaxos.examples.kv.store.Integers;
import io.github.multipaxos.examples.kv.store.Replies;
import java.nio.charset.StandardCharsets;
import java.util.List;

/**
 * The words of a request, with methods to parse them. Word 0 is the name of the command.
 *
 * @param words the words
 */
record Arguments(List<Blob> words) {

  static final String SYNTAX_ERROR = "ERR syntax error";

  /** How much of a request an error message repeats. */
  static final int EXCERPT_BYTES = 128;

  int size() {
    return words.size();
  }

  /** Returns the accounted size of the words in bytes, including overhead. */
  int bytes() {
    return ConnectionLimits.bytes(words);
  }

  Blob get(int index) {
    return words.get(index);
  }

  List<Blob> from(int index) {
    return words.subList(index, words.size());
  }

  /** Returns a case-insensitive word in upper case. */
  String keyword(int index) {
    byte[] text = words.get(index).shared().clone();
    for (int i = 0; i < text.length; i++) {
      if (text[i] >= 'a' && text[i] <= 'z') { // only ASCII, or a sharp s would become SS
        text[i] = (byte) (text[i] - 'a' + 'A');
      }
    }
    return new String(text, StandardCharsets.ISO_8859_1);
  }

  /** Returns a word for an error message: up to the given size, and up to its first zero byte. */
  String excerpt(int index, int maxBytes) {
    byte[] text = words.get(index).shared();
    int end = 0;
    while (end < Math.min(text.length, maxBytes) && text[end] != 0) {
      end++;
    }
    return new String(text, 0, end, StandardCharsets.UTF_8);
  }

  long number(int index) throws BadRequestException {
    return Integers.parse(words.get(index)).orElseThrow(Arguments::notANumber);
  }

  /**
   * Parses a duration in the given unit and returns milliseconds.
   *
   * @throws BadRequestException if adding the duration to the present time would overflow
   */
  long millis(int index, long unitMillis, String command) throws BadRequestException {
    long count = number(index);
    if (count > (Long.MAX_VALUE - System.currentTimeMillis()) / unitMillis
        || count < Long.MIN_VALUE / unitMillis) {
      throw invalidTime(command);
    }
    return count * unitMillis;
  }

  static BadRequestException invalidTime(String command) {
    return BadRequestException.deferred("ERR invalid expire time in '" + command + "' command");
  }

  static BadRequestException syntaxError() {
    return BadRequestException.deferred(SYNTAX_ERROR);
  }

  private static BadRequestException notANumber() {
    return BadRequestException.deferred(Replies.NOT_A_NUMBER.text());
  }
}
