package io.github.multipaxos.node.identity;

import io.github.multipaxos.model.Ballot;
import io.github.multipaxos.model.Boots;
import io.github.multipaxos.model.LogPosition;
import io.github.multipaxos.model.NodeId;
import io.github.multipaxos.model.Versions;
import io.github.multipaxos.node.identity.Statement.Claims;
import io.github.multipaxos.node.identity.Statement.Reached;
import io.github.multipaxos.node.identity.Statement.Refused;
import io.github.multipaxos.spi.Greeting;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.DataInput;
import java.io.DataInputStream;
import java.io.DataOutput;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Pattern;

/**
 * The bytes of a greeting: a magic number, the kind of its {@link Statement}, and the fields as
 * {@link DataOutput} writes them. Nodes of different releases exchange these bytes. A later release
 * may therefore only append fields and add kinds, both of which this one skips.
 */
public final class Greetings {

  private static final int MAGIC = 0x4d504772; // "MPGr"
  private static final int CLAIMS = 1;
  private static final int REFUSED = 2;
  private static final int REACHED = 3;

  private static final Pattern CONTROL = Pattern.compile("\\p{Cntrl}");
  private static final int MAX_TEXT_CHARS = 4096;

  private Greetings() {}

  /** Returns the greeting that makes a statement. */
  public static Greeting of(Statement statement) {
    ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    try (DataOutputStream out = new DataOutputStream(bytes)) {
      out.writeInt(MAGIC);
      if (statement instanceof Claims claims) {
        out.writeByte(CLAIMS);
        writeClaims(claims, out);
      } else if (statement instanceof Refused refused) {
        out.writeByte(REFUSED);
        writeText(refused.reason().name(), out);
        writeText(refused.detail(), out);
      } else {
        out.writeByte(REACHED);
        writeReached((Reached) statement, out);
      }
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    return Greeting.fromBytes(bytes.toByteArray());
  }

  /**
   * Returns the statement of a greeting; empty if its kind is one of a later release.
   *
   * @throws IllegalArgumentException if the bytes are no greeting
   */
  public static Optional<Statement> read(Greeting greeting) {
    byte[] bytes = greeting.toBytes();
    try (DataInputStream in = new DataInputStream(new ByteArrayInputStream(bytes))) {
      if (bytes.length > Greeting.MAX_BYTES || in.readInt() != MAGIC) {
        throw new IllegalArgumentException("they are of another protocol");
      }
      return switch (in.readUnsignedByte()) {
        case CLAIMS -> Optional.of(readClaims(in));
        case REFUSED -> Optional.of(new Refused(RefusalReason.named(readText(in)), readText(in)));
        case REACHED -> Optional.of(readReached(in));
        default -> Optional.empty();
      };
    } catch (IOException e) {
      throw new IllegalArgumentException("they are incomplete or damaged", e);
    }
  }

  private static void writeClaims(Claims claims, DataOutput out) throws IOException {
    writeText(claims.cluster(), out);
    out.writeInt(claims.from());
    out.writeInt(claims.to());
    out.writeLong(claims.incarnation());
    out.writeLong(claims.boots().boot());
    out.writeShort(claims.boots().bootIds().size());
    for (long bootId : claims.boots().bootIds()) {
      out.writeLong(bootId);
    }
    writePosition(claims.opened(), out);
    out.writeLong(claims.knownIncarnation());
    out.writeShort(claims.firstMembers().size());
    for (NodeId member : claims.firstMembers()) {
      out.writeInt(member.value());
    }
    out.writeShort(claims.directories().incarnations().size());
    for (var voter : claims.directories().incarnations().entrySet()) {
      out.writeInt(voter.getKey().value());
      out.writeLong(voter.getValue());
    }
    out.writeLong(claims.clusterId());
    out.writeInt(claims.supported().level());
    out.writeInt(claims.supported().commands());
    writeText(claims.address(), out);
    if (!claims.kind().isEmpty()) {
      writeText(claims.kind(), out);
    }
  }

  private static Claims readClaims(DataInputStream in) throws IOException {
    return new Claims(
        readText(in),
        in.readInt(),
        in.readInt(),
        in.readLong(),
        readBoots(in),
        readPosition(in),
        in.readLong(),
        readMembers(in),
        readDirectories(in),
        in.readLong(),
        new Versions(in.readInt(), in.readInt()),
        readText(in),
        in.available() == 0 ? "" : readText(in));
  }

  private static void writeReached(Reached reached, DataOutput out) throws IOException {
    writePosition(reached.position(), out);
    if (reached.clusterId() != 0) {
      out.writeLong(reached.clusterId());
    }
  }

  private static Reached readReached(DataInputStream in) throws IOException {
    return new Reached(readPosition(in), in.available() < Long.BYTES ? 0 : in.readLong());
  }

  private static Boots readBoots(DataInput in) throws IOException {
    long boot = in.readLong();
    List<Long> bootIds = new ArrayList<>();
    for (int left = in.readUnsignedShort(); left > 0; left--) {
      bootIds.add(in.readLong());
    }
    if (bootIds.isEmpty()) {
      throw new IllegalArgumentException("they lack a boot id");
    }
    return new Boots(boot, bootIds.subList(0, Math.min(bootIds.size(), Boots.MAX_BOOT_IDS)));
  }

  private static SortedSet<NodeId> readMembers(DataInput in) throws IOException {
    SortedSet<NodeId> members = new TreeSet<>();
    for (int left = in.readUnsignedShort(); left > 0; left--) {
      members.add(NodeId.of(in.readInt()));
    }
    return members;
  }

  private static VoterDirectories readDirectories(DataInput in) throws IOException {
    SortedMap<NodeId, Long> incarnations = new TreeMap<>();
    for (int left = in.readUnsignedShort(); left > 0; left--) {
      incarnations.put(NodeId.of(in.readInt()), in.readLong());
    }
    return new VoterDirectories(incarnations);
  }

  private static void writePosition(LogPosition position, DataOutput out) throws IOException {
    out.writeLong(position.ballot().counter());
    out.writeInt(position.ballot().node().value());
    out.writeLong(position.slot());
  }

  private static LogPosition readPosition(DataInput in) throws IOException {
    return new LogPosition(new Ballot(in.readLong(), NodeId.of(in.readInt())), in.readLong());
  }

  /** Cuts the text, because a refusal quotes what an unknown peer has sent. */
  private static void writeText(String text, DataOutput out) throws IOException {
    out.writeUTF(text.substring(0, Math.min(text.length(), MAX_TEXT_CHARS)));
  }

  /** Replaces control characters, because the text of a peer ends up in log lines. */
  private static String readText(DataInput in) throws IOException {
    return CONTROL.matcher(in.readUTF()).replaceAll("?");
  }
}
