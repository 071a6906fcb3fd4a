package io.github.multipaxos.table.format;

import java.math.BigDecimal;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.YearMonth;
import java.util.Arrays;
import java.util.UUID;

/**
 * Writes a key as unsigned bytes that sort like it (rule ST4). The bytes of one key never begin
 * with those of another, or with 0xFF. They are never decoded, and no other process reads them.
 */
final class SortBytes {

  /** Characters from this one on take three bytes. */
  private static final int FIRST_WIDE = 0xFD;

  /** The first byte of the number 0. That of another number also says how many bytes follow. */
  private static final int ZERO = 0x80;

  private byte[] bytes;
  private int size;

  SortBytes(int expectedBytes) {
    bytes = new byte[expectedBytes];
  }

  /** Returns the usual length of the bytes of a key. If it is exact, they need not be copied. */
  static int guessLength(Object key) {
    if (key instanceof String text) {
      return text.length() + 1;
    } else if (key instanceof UUID id) {
      return 2 + digitsOf(id.getMostSignificantBits()) + digitsOf(id.getLeastSignificantBits());
    }
    return key instanceof Long number ? 1 + digitsOf(number) : 24;
  }

  /** Adds a key that is no record. */
  @SuppressWarnings("EnumOrdinal") // that is the natural order of constants
  void add(Object key) {
    switch (key) {
      case String text -> {
        addUnits(text);
        bytes[size++] = 0;
      }
      case Long number -> addNumber(number);
      case Integer number -> addNumber(number);
      case UUID id -> {
        addNumber(id.getMostSignificantBits());
        addNumber(id.getLeastSignificantBits());
      }
      case Instant time -> {
        addNumber(time.getEpochSecond());
        addNumber(time.getNano());
      }
      case LocalDate day -> addNumber(day.toEpochDay());
      case LocalDateTime time -> {
        addNumber(time.toLocalDate().toEpochDay());
        addNumber(time.toLocalTime().toNanoOfDay());
      }
      case YearMonth month -> addNumber(12L * month.getYear() + month.getMonthValue());
      case BigDecimal decimal -> addDecimal(decimal.stripTrailingZeros());
      case Enum<?> constant -> addNumber(constant.ordinal());
      default -> addNumber((Boolean) key ? 1 : 0);
    }
  }

  void addBytes(byte[] sorted) {
    reserve(sorted.length);
    System.arraycopy(sorted, 0, bytes, size, sorted.length);
    size += sorted.length;
  }

  /** Adds the UTF-16 units of a text, by which Java compares it, and leaves room for its end. */
  void addUnits(String text) {
    int length = text.length();
    reserve(length + 1);
    byte[] out = bytes;
    int start = size;
    int allBits = 0;
    for (int i = 0; i < length; i++) {
      char unit = text.charAt(i);
      allBits |= unit;
      out[start + i] = (byte) (unit + 1);
    }
    if (allBits < FIRST_WIDE) {
      size += length;
      return;
    }
    for (int i = 0; i < length; i++) {
      reserve(4);
      char unit = text.charAt(i);
      bytes[size++] = (byte) (Math.min(unit, FIRST_WIDE) + 1);
      if (unit >= FIRST_WIDE) {
        bytes[size++] = (byte) (unit >> Byte.SIZE);
        bytes[size++] = (byte) unit;
      }
    }
  }

  /** Adds the sign, the exponent and the digits. Below zero, the last two sort in reverse. */
  private void addDecimal(BigDecimal decimal) {
    int flip = decimal.signum() < 0 ? -1 : 0;
    String digits = decimal.unscaledValue().abs().toString();
    addNumber(decimal.signum());
    addNumber(((long) digits.length() - decimal.scale()) ^ flip);
    reserve(digits.length() + 1);
    for (int i = 0; i < digits.length(); i++) {
      bytes[size++] = (byte) (digits.charAt(i) ^ flip);
    }
    bytes[size++] = (byte) flip;
  }

  private static int digitsOf(long number) {
    return Long.BYTES - Long.numberOfLeadingZeros(number < 0 ? ~number : number) / Byte.SIZE;
  }

  private void addNumber(long number) {
    int digits = digitsOf(number);
    reserve(1 + digits);
    bytes[size++] = (byte) (number < 0 ? ZERO - 1 - digits : ZERO + digits);
    for (int digit = digits - 1; digit >= 0; digit--) {
      bytes[size++] = (byte) (number >> (Byte.SIZE * digit));
    }
  }

  private void reserve(int count) {
    if (count > bytes.length - size) {
      bytes = Arrays.copyOf(bytes, Math.max(size + count, 2 * size));
    }
  }

  byte[] finish() {
    return size == bytes.length ? bytes : Arrays.copyOf(bytes, size);
  }
}
