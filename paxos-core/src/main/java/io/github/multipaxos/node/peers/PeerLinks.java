package io.github.multipaxos.node.peers;

import io.github.multipaxos.model.ClusterConfiguration;
import io.github.multipaxos.model.Identity;
import io.github.multipaxos.node.base.NodeSettings;
import io.github.multipaxos.node.base.StartRefusedException;
import io.github.multipaxos.node.base.Stop;
import io.github.multipaxos.node.identity.FoundingGuard;
import io.github.multipaxos.node.identity.KnownCluster;
import io.github.multipaxos.node.identity.NamedDirectories;
import io.github.multipaxos.node.identity.VotingAdmission;
import io.github.multipaxos.node.state.MachineKind;
import io.github.multipaxos.protocol.step.ProtocolTiming;
import io.github.multipaxos.spi.DurableLog;
import java.io.IOException;
import java.util.Optional;

/**
 * What a host has once to reach its peers, and to decide who may vote.
 *
 * @param relays the transport, with the routes around broken links
 * @param directories the data directories of the peers
 * @param cluster the id of the cluster, and the peers that share it
 * @param admission the confirmations that this node's data directory still needs
 * @param founding delays the right to vote of a first member with an empty log
 */
public record PeerLinks(
    RelayTransport relays,
    NamedDirectories directories,
    KnownCluster cluster,
    VotingAdmission admission,
    FoundingGuard founding) {

  /**
   * Creates the links of a node whose log is open. Does not start the transport.
   *
   * @param hasOnlyNoops whether the log holds no decree other than no-ops, and has lost none
   */
  public static PeerLinks of(
      NodeSettings<?, ?> settings,
      Identity identity,
      ProtocolTiming timing,
      FoundingGuard founding,
      boolean hasOnlyNoops)
      throws IOException {
    DurableLog log = settings.log();
    VotingAdmission admission =
        new VotingAdmission(identity, log.firstEpoch().voters(), log.peers());
    NamedDirectories directories = new NamedDirectories(log.peers(), MachineKind.of(settings));
    boolean joinsWithoutState =
        log.firstEpoch().voters().isEmpty() && hasOnlyNoops && log.snapshots().list().isEmpty();
    KnownCluster cluster =
        new KnownCluster(
            settings.self(),
            log.peers(),
            settings.firstConfiguration(),
            joinsWithoutState ? identity.opened().slot() : KnownCluster.STATE,
            settings.transport().exchangesClusterIds());
    RelayTransport relays =
        new RelayTransport(
            settings.transport(),
            identity,
            settings.members(),
            directories,
            new DelayMeter(identity, settings.config(), settings.time()),
            timing.heartbeatTicks(),
            timing.electionTicks());
    return new PeerLinks(relays, directories, cluster, admission, founding);
  }

  /**
   * Takes the configuration that the log and the snapshots contain, before any handshake. Returns
   * whether it gives this node's data directory the right to vote.
   *
   * @throws IOException if it names another data directory for this node (rule N10)
   */
  public boolean onRecovered(ClusterConfiguration recovered) throws IOException {
    Optional<Stop> misplaced = admission.otherDirectoryIn(recovered);
    if (misplaced.isPresent()) {
      throw new StartRefusedException(misplaced.get());
    }
    directories.onConfiguration(recovered);
    cluster.onConfiguration(recovered);
    return admission.onConfiguration(recovered);
  }
}
