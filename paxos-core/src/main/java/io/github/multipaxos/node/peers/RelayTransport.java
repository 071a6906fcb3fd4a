package io.github.multipaxos.node.peers;

import io.github.multipaxos.logging.AsyncLogger;
import io.github.multipaxos.message.Introduction;
import io.github.multipaxos.message.Message;
import io.github.multipaxos.message.Reachability;
import io.github.multipaxos.message.Relayed;
import io.github.multipaxos.model.Identity;
import io.github.multipaxos.model.Members;
import io.github.multipaxos.model.Membership;
import io.github.multipaxos.model.NodeId;
import io.github.multipaxos.node.identity.KnownPeers;
import io.github.multipaxos.spi.ForwardingTransport;
import io.github.multipaxos.spi.PeerMemory;
import io.github.multipaxos.spi.Transport;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.SortedSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentSkipListSet;
import org.slf4j.Logger;

/**
 * Sends messages through other members where the direct link is broken (rules K1 to K3). Two nodes
 * can therefore communicate as long as any path of working links connects them. To the protocol, a
 * relayed message only appears slower.
 */
public final class RelayTransport extends ForwardingTransport {

  private static final Logger LOG = AsyncLogger.of("io.github.multipaxos.node");

  private final Identity self;
  private final PeerMemory peers;
  private final KnownPeers known;
  private final BrokenLinks brokenLinks;
  private final GonePeers gonePeers;
  private final DelayMeter delays;
  private final int heartbeatTicks;
  private final int electionTicks;

  /**
   * The boot id of each member, as this node has durably recorded it. A member draws a new random
   * boot id each time it starts. A relayed message is accepted only if it carries the recorded boot
   * id of its sender.
   */
  private final Map<NodeId, Long> bootIds = new ConcurrentHashMap<>();

  /** The peers with an open connection, whether this node knows them as members or not. */
  private final Set<NodeId> callers = new ConcurrentSkipListSet<>();

  private volatile Routes routes;
  private Reachability reported = Reachability.NONE;
  private long reportedTick;
  private long echoedTick;
  private long introducedTick;
  private long tick = -1;
  private long listenedTicks = -1; // without the delays of the protocol thread (rule E11)

  /**
   * Wraps a transport.
   *
   * @param peers what this node knows about its peers
   * @param heartbeatTicks how often this node advertises its routes
   * @param electionTicks the election timeout. A link counts as broken if no message arrives for
   *     half of this time, so that messages are rerouted before a follower would start a pre-vote
   */
  RelayTransport(
      Transport transport,
      Identity self,
      Members members,
      PeerMemory peers,
      DelayMeter delays,
      int heartbeatTicks,
      int electionTicks) {
    super(transport);
    this.self = self;
    this.peers = peers;
    this.delays = delays;
    this.known = new KnownPeers(self.node(), peers);
    this.heartbeatTicks = heartbeatTicks;
    this.electionTicks = electionTicks;
    this.brokenLinks = new BrokenLinks(2 * electionTicks);
    this.gonePeers = new GonePeers(self.node(), heartbeatTicks, electionTicks);
    this.routes = routes(members.majority());
  }

  private Routes routes(Membership membership) {
    return new Routes(self.node(), membership, Math.max(electionTicks / 2, heartbeatTicks + 1));
  }

  /** Connects to the members of a new configuration. Called only by the protocol thread. */
  public void begin(Members next, Membership membership) {
    routes = routes(membership);
    setMembers(next);
  }

  /**
   * Updates the routes, at most once per tick. Advertises them to the other members when they
   * change, and once per heartbeat interval. Called only by the protocol thread.
   */
  public void onTick(long now) {
    if (now == tick) {
      return;
    }
    listenedTicks += Math.min(now - tick, Math.max(1, electionTicks / 10));
    tick = now;
    delays.onTick();
    for (NodeId peer : gonePeers.takeCredible(now, routes.membership())) {
      super.gone(peer);
    }
    Reachability reached = routes.update(listenedTicks);
    boolean hasChanged = !Objects.equals(reached, reported);
    if (hasChanged || now - reportedTick >= heartbeatTicks) {
      reported = reached;
      reportedTick = now;
      report();
      logBrokenLinks();
    }
    if (hasChanged || now - introducedTick >= electionTicks) {
      introducedTick = now;
      introduce();
    }
  }

  private void logBrokenLinks() {
    brokenLinks.update(
        reported.hops(),
        tick,
        member -> LOG.info("no link with member={}, other members relay messages", member),
        member -> LOG.info("link restored member={}", member));
  }

  private void report() {
    for (NodeId member : routes.members()) { // a member without a known address may be connected
      super.send(member, reported);
    }
    echoIfDue(tick); // shares a write with the advertisement
    flush();
  }

  /**
   * Sends only the echoes, which prove no link, while a full log keeps this node from taking steps
   * (rule K5). Called only by the protocol thread.
   */
  public void onFullLog(long now) {
    delays.setFit(false);
    delays.setLag(Lag.CANNOT_STORE_LOG);
    if (echoIfDue(now)) {
      flush();
    }
  }

  private boolean echoIfDue(long now) {
    if (now - echoedTick < 2L * heartbeatTicks) {
      return false;
    }
    echoedTick = now;
    long bootId = self.boots().bootId();
    delays
        .measure(routes, this, callers)
        .forEach((peer, echo) -> super.send(peer, echo.toMessage(self.node(), bootId)));
    return true;
  }

  /**
   * Identifies this node to the members that it reaches only through a relay (rule K3). This node
   * sends its identity again periodically, because a receiver may have restarted since the last
   * time.
   */
  private void introduce() {
    for (NodeId member : reported.hops().keySet()) {
      if (reported.hops().get(member) > 1) {
        send(member, new Introduction(self));
      }
    }
    flush();
  }

  /** Returns whether all other members have missed two advertisements. */
  public boolean hearsNobody() {
    return routes.hearsNobodyFor(2 * heartbeatTicks);
  }

  /** Returns whether a member has been heard lately, directly or by a member that relays. */
  public boolean reaches(NodeId member) {
    return routes.hears(member) || routes.to(member) != null;
  }

  /**
   * Returns the members that have sent nothing for two election timeouts, although their connection
   * is open. Called by any thread.
   */
  public Set<NodeId> unheard() {
    return routes.silentFor(2 * electionTicks);
  }

  /** Returns what measures the delays of the links (rule K4). */
  public DelayMeter delays() {
    return delays;
  }

  /** Returns the members to which no route leads. */
  public SortedSet<NodeId> unreachable() {
    return routes.unreachable();
  }

  /** Returns the members that are reached only through another. Called by any thread. */
  public List<NodeId> relayed() {
    return routes.relayed();
  }

  /** Returns the members that are unsuitable as leader; see {@link Routes#isolated}. */
  public SortedSet<NodeId> isolated() {
    return routes.isolated();
  }

  @Override
  public void send(NodeId to, Message message) {
    Routes.Route route = routes.to(to);
    if (route == null || route.isDirect()) {
      super.send(to, message);
    } else {
      long bootId = self.boots().bootId();
      super.send(route.via(), new Relayed(self.node(), bootId, to, route.hops() - 1, message));
    }
  }

  /** Receives messages for this node, and relays those for other members. */
  @Override
  public boolean receive(NodeId from, Message message) {
    if (message instanceof Relayed envelope && envelope.from().equals(envelope.to())) {
      onEnvelope(from, envelope);
      return true;
    }
    routes.onContact(from);
    if (!(message instanceof Message.Routing)) {
      return super.receive(from, message);
    }
    if (message instanceof Reachability advertised) {
      routes.onAdvertisement(from, advertised);
      if (!routes.members().contains(from)) { // this node may have missed a membership change
        return super.receive(from, message);
      }
    } else if (message instanceof Relayed relayed) {
      return receive(relayed);
    }
    return true;
  }

  /**
   * An {@link Extension} proves no link, and counts only beside other messages: a wrapper that cuts
   * a link by the final receiver of each message lets envelopes pass. Only the cause of a lag
   * always counts, because a member that joins or whose log is full may send nothing else.
   */
  private void onEnvelope(NodeId from, Relayed envelope) {
    if (!envelope.from().equals(from)) {
      return;
    }
    Extension.in(envelope)
        .filter(it -> it.kind() == Extension.ECHO)
        .flatMap(it -> Echo.of(it.body()))
        .ifPresent(echo -> onEcho(envelope, echo));
  }

  private void onEcho(Relayed envelope, Echo echo) {
    delays.onLag(envelope.from(), echo.delay().lag());
    if (routes.hears(envelope.from())) {
      delays.onEcho(envelope, echo);
    }
  }

  private boolean receive(Relayed relayed) {
    if (!relayed.to().equals(self.node())) {
      relay(relayed);
    } else if (relayed.message() instanceof Introduction introduction) {
      onIntroduction(introduction.identity());
    } else if (isKnown(relayed)) {
      return super.receive(relayed.from(), relayed.message());
    }
    return true;
  }

  /**
   * Relays a message. Each hop must bring it closer to its target, which prevents routing loops
   * (rule K2).
   */
  private void relay(Relayed relayed) {
    Routes.Route route = routes.to(relayed.to());
    if (route != null && route.hops() <= relayed.hops()) {
      super.send(
          route.via(),
          new Relayed(
              relayed.from(), relayed.bootId(), relayed.to(), route.hops() - 1, relayed.message()));
      flush();
    }
  }

  private boolean isKnown(Relayed relayed) {
    Long bootId = bootIds.get(relayed.from());
    return bootId != null && bootId == relayed.bootId();
  }

  /**
   * Records the random boot id of a member that identified itself through a relay (rule K3). Does
   * nothing if this node has a direct link with the member. A working direct link shows that the
   * member's known process is still running, so a second process with the same node id must be
   * using a copy of the member's data directory. The second process is rejected as soon as it opens
   * a direct connection to this node.
   */
  private void onIntroduction(Identity presented) {
    NodeId node = presented.node();
    Routes.Route route = routes.to(node);
    if (route != null && route.isDirect()) {
      return;
    }
    long bootId = presented.boots().bootId();
    if (!Objects.equals(bootIds.get(node), bootId) && known.check(presented).isEmpty()) {
      known.persist(presented, () -> bootIds.put(node, bootId));
    }
  }

  @Override
  public void connected(NodeId peer) {
    peers.of(peer).ifPresent(recorded -> bootIds.put(peer, recorded.bootId()));
    callers.add(peer);
    gonePeers.onConnected(peer);
    super.connected(peer);
  }

  @Override
  public void disconnected(NodeId peer, String reason) {
    callers.remove(peer);
    routes.onLost(peer);
    gonePeers.onDisconnected(peer);
    super.disconnected(peer, reason);
  }

  /** Holds the hint back until {@link GonePeers} has judged it. */
  @Override
  public void gone(NodeId peer) {
    gonePeers.onHint(peer);
  }
}
