package io.github.multipaxos.transport.netty.credentials;

import io.github.multipaxos.transport.netty.tls.InvalidCredentialsException;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The text between a {@code BEGIN} and an {@code END} of PEM (RFC 7468). Lines do not matter, so
 * the section may be indented, or follow another one on the same line.
 */
final class PemSection {

  private static final Pattern BEGIN = Pattern.compile("-----BEGIN ([A-Z0-9 ]{1,40})-----");

  private final KeyFile file;
  private final String label;
  private final String body;

  private PemSection(KeyFile file, String label, String body) {
    this.file = file;
    this.label = label;
    this.body = body;
  }

  /** Returns the sections in a file's text whose label matches a regular expression. */
  static List<PemSection> all(KeyFile file, String text, String labels)
      throws InvalidCredentialsException {
    List<PemSection> sections = new ArrayList<>();
    Matcher begin = BEGIN.matcher(text);
    while (begin.find()) {
      String label = begin.group(1);
      if (label.matches(labels)) {
        int end = text.indexOf("-----", begin.end());
        if (!text.startsWith("-----END " + label + "-----", end)) {
          throw file.invalid("is incomplete: 'END " + label + "' is missing; copy it again", null);
        }
        sections.add(new PemSection(file, label, text.substring(begin.end(), end)));
      }
    }
    return sections;
  }

  boolean isEncrypted() {
    return label.startsWith("ENCRYPTED") || body.contains("4,ENCRYPTED");
  }

  /** Returns the encoded bytes. A line may also end in the escape sequence of a JSON string. */
  byte[] der() throws InvalidCredentialsException {
    try {
      return Base64.getMimeDecoder().decode(body.replace("\\r", "").replace("\\n", ""));
    } catch (IllegalArgumentException e) {
      throw file.invalid("is damaged: its " + label + " is not Base64; copy it again", null);
    }
  }
}
