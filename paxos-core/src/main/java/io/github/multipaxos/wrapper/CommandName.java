package io.github.multipaxos.wrapper;

import io.github.multipaxos.model.CommandId;
import java.nio.ByteBuffer;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * How the setting {@code skip-commands} names one command of one history. A name that is mistyped,
 * or copied to another cluster, fits no command.
 *
 * @param fingerprint covers the decrees before the slot, and the id and the bytes of the command
 * @param acceptsLoss whether the command is to be skipped even if it has been applied
 */
public record CommandName(long slot, long fingerprint, boolean acceptsLoss) {

  /** The suffix of a name that accepts the loss of an applied command. */
  public static final String ACCEPT_LOSS = "-accept-loss";

  private static final Pattern FORM =
      Pattern.compile("([1-9][0-9]{0,17})-(\\p{XDigit}{16})((?i)" + ACCEPT_LOSS + ")?");

  /** Creates a name that accepts no loss. */
  public CommandName(long slot, long fingerprint) {
    this(slot, fingerprint, false);
  }

  /**
   * Returns the name of a command. It is the same in every release.
   *
   * @param history the rolling hash before the slot. It also keeps a reader of the name from
   *     testing guesses of a secret in the command
   */
  public static CommandName of(long slot, long history, CommandId id, ByteBuffer payload) {
    MessageDigest digest;
    try {
      digest = MessageDigest.getInstance("SHA-256");
    } catch (NoSuchAlgorithmException e) {
      throw new AssertionError("every JDK has SHA-256", e);
    }
    ByteBuffer place = ByteBuffer.allocate(4 * Long.BYTES + Integer.BYTES);
    place.putLong(slot).putLong(history);
    place.putInt(id.origin().value()).putLong(id.boot()).putLong(id.sequence());
    digest.update(place.array());
    digest.update(payload);
    return new CommandName(slot, ByteBuffer.wrap(digest.digest()).getLong());
  }

  /**
   * Parses names that are separated by commas or white space.
   *
   * @throws IllegalArgumentException if one is malformed
   */
  public static List<CommandName> parseAll(String text) {
    List<CommandName> names = new ArrayList<>();
    for (String word : text.split("[,\\s]+", -1)) {
      Matcher name = FORM.matcher(word);
      if (name.matches()) {
        long fingerprint = HexFormat.fromHexDigitsToLong(name.group(2));
        names.add(
            new CommandName(Long.parseLong(name.group(1)), fingerprint, name.group(3) != null));
      } else if (!word.isEmpty()) {
        throw new IllegalArgumentException(
            "expected a slot, a hyphen and 16 hexadecimal digits for each command, such as"
                + " 812-3f9c01d2a47be650; copy the value from the error with which the node has"
                + " stopped");
      }
    }
    return names;
  }

  /**
   * Returns the second name of a command, under which it is skipped without being decoded for its
   * description. That is for a command on which the codec hangs.
   */
  public CommandName undecoded() {
    return new CommandName(slot, ~fingerprint, acceptsLoss);
  }

  /** Returns whether both names stand for the same command. */
  public boolean fits(CommandName other) {
    return slot == other.slot
        && (fingerprint == other.fingerprint || fingerprint == ~other.fingerprint);
  }

  @Override
  public String toString() {
    return slot + "-" + HexFormat.of().toHexDigits(fingerprint) + (acceptsLoss ? ACCEPT_LOSS : "");
  }
}
