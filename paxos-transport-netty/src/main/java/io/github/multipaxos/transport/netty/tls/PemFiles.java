package io.github.multipaxos.transport.netty.tls;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;

/**
 * The PEM files that hold a node's TLS credentials.
 *
 * @param certificateChain the certificate, followed by intermediate certificates if there are any
 * @param privateKey the private key of the certificate: PKCS #8 without a password
 * @param authorities the certificates of all trusted CAs
 */
public record PemFiles(Path certificateChain, Path privateKey, Path authorities) {

  /** The contents of the files. */
  record Contents(String certificateChain, String privateKey, String authorities) {

    /** Returns a constant text, so that the private key never appears in log output. */
    @Override
    public String toString() {
      return "Contents";
    }
  }

  Contents read() throws IOException {
    return new Contents(text(certificateChain), text(privateKey), text(authorities));
  }

  private static String text(Path file) throws IOException {
    try {
      return Files.readString(file, StandardCharsets.ISO_8859_1);
    } catch (IOException e) {
      throw new IOException(
          "cannot read the TLS file " + file + ": " + e + "; check its path and permissions", e);
    }
  }
}
