package io.github.multipaxos.transport.netty.credentials;

import io.github.multipaxos.transport.netty.tls.InvalidCredentialsException;
import java.io.ByteArrayOutputStream;
import java.math.BigInteger;
import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import java.security.GeneralSecurityException;
import java.security.InvalidKeyException;
import java.security.KeyFactory;
import java.security.PrivateKey;
import java.security.Signature;
import java.security.SignatureException;
import java.security.cert.X509Certificate;
import java.security.spec.PKCS8EncodedKeySpec;
import java.util.HexFormat;
import java.util.List;

/**
 * Decodes private keys. The JDK reads only PKCS #8 (RFC 5208), which is an envelope around PKCS #1
 * (RFC 8017) or SEC 1 (RFC 5915), so keys in those formats are put into one.
 */
final class PrivateKeys {

  private static final List<String> ALGORITHMS = List.of("EC", "RSA", "EdDSA");

  private static final int INTEGER = 0x02;
  private static final int OCTETS = 0x04;
  private static final int SEQUENCE = 0x30;
  private static final int CURVE = 0xA0;

  private static final byte[] VERSION = HexFormat.of().parseHex("020100");
  private static final byte[] RSA = HexFormat.of().parseHex("06092a864886f70d0101010500");
  private static final byte[] EC = HexFormat.of().parseHex("06072a8648ce3d0201");

  private PrivateKeys() {}

  /** Returns the key in DER bytes of a file. The bytes tell the format, whatever their label. */
  static PrivateKey decode(KeyFile file, byte[] der) throws InvalidCredentialsException {
    GeneralSecurityException last = null;
    PKCS8EncodedKeySpec encoded = new PKCS8EncodedKeySpec(asPkcs8(der));
    for (String algorithm : ALGORITHMS) {
      try {
        return KeyFactory.getInstance(algorithm).generatePrivate(encoded);
      } catch (GeneralSecurityException e) {
        last = e; // the key uses a different algorithm
      }
    }
    throw file.invalid(
        "has a damaged or encrypted private key, or none of the kinds "
            + ALGORITHMS
            + "; check or convert it with: "
            + file.conversion(),
        last);
  }

  /** The element after the version differs: a modulus, the secret of a curve, or an algorithm. */
  private static byte[] asPkcs8(byte[] der) {
    try {
      ByteBuffer key = ByteBuffer.wrap(next(ByteBuffer.wrap(der)));
      next(key);
      int second = key.get(key.position());
      next(key);
      if (second == INTEGER) {
        return envelope(element(SEQUENCE, RSA), der);
      }
      if (second == OCTETS && Byte.toUnsignedInt(key.get(key.position())) == CURVE) {
        return envelope(element(SEQUENCE, EC, next(key)), der);
      }
      return der;
    } catch (BufferUnderflowException | IndexOutOfBoundsException e) {
      return der; // damaged, as the JDK will find too
    }
  }

  private static byte[] envelope(byte[] algorithm, byte[] key) {
    return element(SEQUENCE, VERSION, algorithm, element(OCTETS, key));
  }

  /** Consumes one element, and returns its contents. */
  private static byte[] next(ByteBuffer in) {
    in.get();
    int length = in.get();
    if (length < 0) {
      byte[] digits = new byte[length & 0x7F];
      in.get(digits);
      length = new BigInteger(1, digits).intValue();
    }
    if (length < 0 || length > in.remaining()) {
      throw new BufferUnderflowException();
    }
    byte[] contents = new byte[length];
    in.get(contents);
    return contents;
  }

  private static byte[] element(int tag, byte[]... parts) {
    ByteArrayOutputStream contents = new ByteArrayOutputStream();
    for (byte[] part : parts) {
      contents.writeBytes(part);
    }
    int length = contents.size();
    int digits = length < 0x80 ? 0 : (39 - Integer.numberOfLeadingZeros(length)) / 8;
    ByteArrayOutputStream out = new ByteArrayOutputStream();
    out.write(tag);
    out.write(digits == 0 ? length : 0x80 + digits);
    for (int digit = digits - 1; digit >= 0; digit--) {
      out.write(length >> (8 * digit));
    }
    out.writeBytes(contents.toByteArray());
    return out.toByteArray();
  }

  /** Returns whether the private key matches the certificate, by signing and verifying a sample. */
  static boolean isPair(PrivateKey key, X509Certificate certificate)
      throws GeneralSecurityException {
    String algorithm =
        switch (key.getAlgorithm()) {
          case "RSA" -> "SHA256withRSA";
          case "EC" -> "SHA256withECDSA";
          default -> "EdDSA";
        };
    byte[] sample = certificate.getSerialNumber().toByteArray();
    Signature signature = Signature.getInstance(algorithm);
    signature.initSign(key);
    signature.update(sample);
    byte[] signed = signature.sign();
    try {
      signature.initVerify(certificate.getPublicKey());
      signature.update(sample);
      return signature.verify(signed);
    } catch (InvalidKeyException | SignatureException e) {
      return false; // the key has a different algorithm or size
    }
  }
}
