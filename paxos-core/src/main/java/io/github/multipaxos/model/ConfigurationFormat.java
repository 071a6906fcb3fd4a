package io.github.multipaxos.model;

import io.github.multipaxos.model.ConfiguredMember.Kind;
import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * The encoded form of a {@link ClusterConfiguration}. Format 2 extends format 1 with the quorum
 * sizes and the settings of each voter. Format 3 adds the feature level and command version of an
 * upgraded cluster. A configuration is written in the oldest format that can represent it, so that
 * earlier releases can read it unless it uses a newer feature. Every configuration has exactly one
 * encoded form.
 */
final class ConfigurationFormat {

  private static final byte PLAIN = 1;
  private static final byte WITH_SETTINGS = 2;
  private static final byte WITH_VERSIONS = 3;
  private static final int HEADER_BYTES = 1 + 8 + 4 + 4 + 8 + 8 + 2;
  private static final int QUORUM_BYTES = 4 + 4;
  private static final int VERSIONS_BYTES = 4 + 4;
  private static final int MEMBER_BYTES = 4 + 1 + 8 + 2;
  private static final int SETTINGS_BYTES = 3;

  private ConfigurationFormat() {}

  private static byte formatOf(ClusterConfiguration configuration) {
    if (!configuration.versions().equals(Versions.FIRST)) {
      return WITH_VERSIONS;
    }
    boolean isPlain =
        configuration.quorums().isMajority()
            && configuration.members().values().stream()
                .allMatch(member -> member.settings().equals(VoterSettings.DEFAULT));
    return isPlain ? PLAIN : WITH_SETTINGS;
  }

  static Bytes encode(ClusterConfiguration from) {
    byte format = formatOf(from);
    boolean isPlain = format == PLAIN;
    int bytes = HEADER_BYTES + (isPlain ? 0 : QUORUM_BYTES);
    bytes += format == WITH_VERSIONS ? VERSIONS_BYTES : 0;
    for (ConfiguredMember member : from.members().values()) {
      bytes += MEMBER_BYTES + (isPlain ? 0 : SETTINGS_BYTES);
      bytes += member.address().getBytes(StandardCharsets.UTF_8).length;
    }
    ByteBuffer to = ByteBuffer.allocate(bytes);
    to.put(format).putLong(from.epoch()).putInt(from.lastId());
    CommandId request = from.request();
    to.putInt(request.origin().value()).putLong(request.boot()).putLong(request.sequence());
    if (!isPlain) {
      to.putInt(from.quorums().prepare()).putInt(from.quorums().accept());
    }
    if (format == WITH_VERSIONS) {
      to.putInt(from.versions().level()).putInt(from.versions().commands());
    }
    to.putShort((short) from.members().size());
    for (var entry : from.members().entrySet()) {
      ConfiguredMember member = entry.getValue();
      byte[] address = member.address().getBytes(StandardCharsets.UTF_8);
      to.putInt(entry.getKey().value()).put((byte) member.kind().ordinal());
      to.putLong(member.incarnation()).putShort((short) address.length).put(address);
      if (!isPlain) {
        VoterSettings settings = member.settings();
        to.put((byte) (settings.isWitness() ? 1 : 0));
        to.put((byte) settings.weight()).put((byte) settings.priority());
      }
    }
    return Bytes.wrap(to.array());
  }

  static ClusterConfiguration decode(Bytes encoded) {
    ByteBuffer from = encoded.buffer();
    try {
      byte format = from.get();
      if (format < PLAIN || format > WITH_VERSIONS) {
        throw new IllegalArgumentException(
            "a cluster configuration in format "
                + format
                + "; this release reads formats "
                + PLAIN
                + " to "
                + WITH_VERSIONS);
      }
      ClusterConfiguration read = decode(from, format);
      if (from.hasRemaining()) {
        throw new IllegalArgumentException(
            from.remaining() + " unexpected bytes after a cluster configuration");
      }
      if (!encode(read).equals(encoded)) {
        throw new IllegalArgumentException(
            "a cluster configuration whose encoding is not canonical");
      }
      return read;
    } catch (BufferUnderflowException e) {
      throw new IllegalArgumentException("a cluster configuration that is cut short", e);
    }
  }

  private static ClusterConfiguration decode(ByteBuffer from, byte format) {
    boolean isPlain = format == PLAIN;
    long epoch = from.getLong();
    int lastId = from.getInt();
    CommandId request = new CommandId(NodeId.of(from.getInt()), from.getLong(), from.getLong());
    int prepare = isPlain ? 0 : from.getInt();
    int accept = isPlain ? 0 : from.getInt();
    Versions versions =
        format == WITH_VERSIONS ? new Versions(from.getInt(), from.getInt()) : Versions.FIRST;
    SortedMap<NodeId, ConfiguredMember> members = new TreeMap<>();
    for (int left = from.getShort(); left > 0; left--) {
      members.put(NodeId.of(from.getInt()), member(from, isPlain));
    }
    Quorums majority = ClusterConfiguration.majority(members);
    Quorums quorums = isPlain ? majority : new Quorums(majority.votes(), prepare, accept);
    return new ClusterConfiguration(epoch, lastId, members, quorums, request, versions);
  }

  private static ConfiguredMember member(ByteBuffer from, boolean isPlain) {
    int kind = from.get();
    if (kind < 0 || kind >= Kind.values().length) {
      throw new IllegalArgumentException("a member of the unknown kind " + kind);
    }
    long incarnation = from.getLong();
    int length = from.getShort();
    if (length < 0 || length > from.remaining()) {
      throw new IllegalArgumentException("an address of " + length + " bytes");
    }
    byte[] address = new byte[length];
    from.get(address);
    return new ConfiguredMember(
        Kind.values()[kind],
        new String(address, StandardCharsets.UTF_8),
        incarnation,
        isPlain ? VoterSettings.DEFAULT : settings(from));
  }

  private static VoterSettings settings(ByteBuffer from) {
    byte witness = from.get();
    if (witness != 0 && witness != 1) {
      throw new IllegalArgumentException("unknown settings " + witness + " of a voter");
    }
    return new VoterSettings(witness == 1, from.get(), from.get());
  }
}
