package io.github.multipaxos.files;

import java.util.zip.CRC32C;

/** Computes the CRC-32C of a concatenation from those of its parts, without reading them. */
final class Crc {

  /** The polynomial. As in all values here, the highest bit is the coefficient of x^0. */
  private static final int POLYNOMIAL = 0x82F63B78;

  private static final int ONE = 1 << 31;

  private Crc() {}

  static int of(byte[] bytes) {
    CRC32C crc = new CRC32C();
    crc.update(bytes);
    return (int) crc.getValue();
  }

  /** Returns the checksum of two parts. A checksum is linear, so the first is only shifted. */
  static int join(int first, int second, long secondBytes) {
    int shifted = first;
    int power = ONE >>> Byte.SIZE;
    for (long left = secondBytes; left != 0; left >>>= 1) {
      if ((left & 1) != 0) {
        shifted = multiply(shifted, power);
      }
      power = multiply(power, power);
    }
    return shifted ^ second;
  }

  private static int multiply(int a, int b) {
    int product = 0;
    int term = b;
    for (int bit = ONE; bit != 0; bit >>>= 1) {
      product ^= (a & bit) != 0 ? term : 0;
      term = term >>> 1 ^ ((term & 1) != 0 ? POLYNOMIAL : 0);
    }
    return product;
  }
}
