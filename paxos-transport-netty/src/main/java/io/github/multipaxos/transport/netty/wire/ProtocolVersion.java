package io.github.multipaxos.transport.netty.wire;

import io.github.multipaxos.message.Decrees;
import io.github.multipaxos.message.Forward;
import io.github.multipaxos.message.MembershipRequest;
import io.github.multipaxos.message.Message;
import io.github.multipaxos.message.Relayed;
import io.github.multipaxos.message.SupportedVersions;
import io.github.multipaxos.model.ClusterConfiguration;
import io.github.multipaxos.model.CommandList;
import io.github.multipaxos.model.Decree;
import io.github.multipaxos.model.Versions;
import io.github.multipaxos.node.peers.Extension;

/**
 * The versions of the wire format. Two nodes use the newest version that both support. A later
 * version only adds new message types and new field values, so a message is encoded in the same way
 * in every version that supports it.
 */
public final class ProtocolVersion {

  /**
   * The newest wire protocol version that this release supports. Version 3 added the id of the
   * cluster to the hello; earlier releases skip it. Version 4 added flat lists of commands. Version
   * 5 added the id to the keep-alive frame. Version 6 added the kind of state machine to the hello;
   * earlier releases skip it. Version 7 added extensions.
   */
  public static final int NEWEST = 7;

  /** The oldest wire protocol version that this release supports. */
  public static final int OLDEST = 1;

  /**
   * The wire protocol version that added support for upgrades. It is required for {@link
   * SupportedVersions} messages, and for configurations whose feature level or command version is
   * above 1.
   */
  private static final int UPGRADES = 2;

  /**
   * The wire protocol version that added lists that {@linkplain CommandList#staysFlat stay flat}.
   */
  private static final int FLAT_LISTS = 4;

  /** The wire protocol version that added the id of the cluster to the keep-alive frame. */
  public static final int ID_IN_KEEP_ALIVE = 5;

  /** The wire protocol version that added the frame of an {@link Extension}. */
  private static final int EXTENSIONS = 7;

  private ProtocolVersion() {}

  /** Returns the oldest wire protocol version that can encode this message with all its values. */
  public static int of(Message message) {
    if (message instanceof Message.Accept accept) {
      return of(accept.decree());
    } else if (message instanceof Forward forward) {
      return of(forward.commandList());
    } else if (message instanceof Decrees decrees) {
      return decrees.decrees().stream().mapToInt(ProtocolVersion::of).max().orElse(OLDEST);
    } else if (message instanceof Message.Promise promise) {
      return promise.votes().values().stream()
          .mapToInt(vote -> of(vote.decree()))
          .max()
          .orElse(OLDEST);
    } else if (message instanceof MembershipRequest request) {
      return of(request.next());
    } else if (message instanceof Relayed relayed) {
      return Extension.in(relayed).isPresent() ? EXTENSIONS : of(relayed.message());
    }
    return message instanceof SupportedVersions ? UPGRADES : OLDEST;
  }

  private static int of(Decree decree) {
    if (decree instanceof Decree.CommandBatch batch) {
      return of(batch.commandList());
    }
    return decree instanceof Decree.StopSign sign ? of(sign.next()) : OLDEST;
  }

  private static int of(CommandList commands) {
    return commands.staysFlat() ? FLAT_LISTS : OLDEST;
  }

  private static int of(ClusterConfiguration configuration) {
    return configuration.versions().equals(Versions.FIRST) ? OLDEST : UPGRADES;
  }
}
