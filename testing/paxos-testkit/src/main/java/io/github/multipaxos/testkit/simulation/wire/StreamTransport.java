package io.github.multipaxos.testkit.simulation.wire;

import io.github.multipaxos.message.Message;
import io.github.multipaxos.model.Identity;
import io.github.multipaxos.model.Members;
import io.github.multipaxos.model.NodeId;
import io.github.multipaxos.spi.PeerMemory;
import io.github.multipaxos.spi.Transport;
import io.github.multipaxos.transport.netty.handshake.Local;
import io.github.multipaxos.transport.netty.handshake.Peer;
import io.github.multipaxos.transport.netty.wire.Frame;
import io.github.multipaxos.transport.netty.wire.Refusal;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * The transport of one process. Each process connects to every other. It sends on the streams that
 * it has opened, and receives on those that it has accepted.
 */
final class StreamTransport implements Transport {

  static final int MAX_FRAME_BYTES = 1 << 24;

  private static final long CHECK_NANOS = 125_000_000;
  private static final long ALIVE_NANOS = 750_000_000;
  private static final long LEAST_RETRY_NANOS = 50_000_000;
  private static final long MOST_RETRY_NANOS = 500_000_000;

  private final StreamNetwork network;
  private final NodeId node;
  private final Addressing addressing;
  private final SortedMap<NodeId, StreamPair> links = new TreeMap<>();
  private @Nullable Local local;
  private @Nullable Receiver receiver;
  private boolean isOver;
  private boolean isPaused;
  private long resumes;

  /** The two streams with one peer. */
  private static final class StreamPair {
    private final List<StreamEnd> begun = new ArrayList<>();
    private @Nullable StreamEnd dialled;
    private @Nullable StreamEnd accepted;
    private boolean isConnected;
  }

  StreamTransport(StreamNetwork network, NodeId node) {
    this(network, node, new NodeIdAddressing(network, node));
  }

  StreamTransport(StreamNetwork network, NodeId node, Addressing addressing) {
    this.addressing = addressing;
    this.network = network;
    this.node = node;
  }

  StreamNetwork network() {
    return network;
  }

  NodeId node() {
    return node;
  }

  boolean isPaused() {
    return isPaused;
  }

  @Override
  public void start(Identity self, Members members, PeerMemory peers, Receiver receiver) {
    this.receiver = receiver;
    this.local =
        Local.of(
            self,
            addressing.ownAddress(),
            peers,
            receiver,
            MAX_FRAME_BYTES,
            Optional.empty(),
            this::isAlive);
    addressing.listen(this);
    addressing.setMembers(members);
    for (NodeId member : members.ids()) {
      if (!member.equals(node)) {
        links.put(member, new StreamPair());
        dialAfter(0, member);
      }
    }
    check();
  }

  @Override
  public Duration redialTime() {
    return addressing.redialTime();
  }

  @Override
  public void setMembers(Members members) {
    addressing.setMembers(members);
    copyOfLinks().forEach(this::dropIfFormerGuest);
    for (NodeId member : members.ids()) {
      if (!member.equals(node)) {
        linkWith(member);
      }
    }
  }

  /** Returns the link with a peer. One that is new has connected first, and is called back. */
  private StreamPair linkWith(NodeId peer) {
    StreamPair link = links.get(peer);
    if (link == null) {
      link = new StreamPair();
      links.put(peer, link);
      dialAfter(0, peer);
    }
    return link;
  }

  boolean isOver() {
    return isOver;
  }

  private boolean isAlive(NodeId peer) {
    StreamPair link = links.get(peer);
    return link != null
        && ((link.dialled != null && link.dialled.hasReceivedWithin(ALIVE_NANOS))
            || (link.accepted != null && link.accepted.hasReceivedWithin(ALIVE_NANOS)));
  }

  long delayTo(StreamTransport other) {
    return delayNanos(node, other.node);
  }

  private long delayNanos(NodeId from, NodeId to) {
    return network.links().delayNanos(from, to) + network.links().lineNanos(from, to);
  }

  private void dialAfter(long nanos, NodeId peer) {
    network
        .timeline()
        .after(
            nanos,
            () -> {
              if (!isOver) {
                dial(peer);
              }
            });
  }

  private void dial(NodeId peer) {
    long there = delayNanos(node, peer);
    network
        .timeline()
        .after(
            there,
            () -> {
              StreamTransport listener = addressing.listener(peer);
              boolean isReached =
                  listener != null
                      && !network.links().isCut(node, peer)
                      && !network.links().isCut(peer, node);
              if (isReached && !isOver) {
                connect(peer, listener);
              } else {
                retry(peer);
              }
            });
  }

  private void connect(NodeId peer, StreamTransport listener) {
    StreamEnd mine = new StreamEnd(this, local, peer);
    StreamEnd theirs = new StreamEnd(listener, listener.local, null);
    links.get(peer).begun.add(mine);
    listener.linkWith(node).begun.add(theirs);
    StreamEnd.join(mine, theirs, node, peer);
  }

  private void retry(NodeId peer) {
    dialAfter(network.random().between(LEAST_RETRY_NANOS, MOST_RETRY_NANOS), peer);
  }

  private void check() {
    if (!isOver) {
      links.values().forEach(link -> List.copyOf(link.begun).forEach(StreamEnd::check));
      network.timeline().after(CHECK_NANOS, this::check);
    }
  }

  void onAdmitted(StreamEnd end) {
    Peer peer = end.peer();
    StreamPair link = links.get(peer.node());
    StreamEnd old = end.isDialler() ? link.dialled : link.accepted;
    StreamEnd pair = end.isDialler() ? link.accepted : link.dialled;
    if (end.isDialler()) {
      link.dialled = end;
    } else {
      link.accepted = end;
      addressing.onAccepted(peer);
    }
    if (old != null) {
      old.close();
    }
    if (pair != null && !peer.isSameProcess(pair.peer())) {
      pair.close(); // the node was restarted
    }
    end.hold(isPaused);
    update(peer.node(), link, "the node was restarted");
  }

  private SortedMap<NodeId, StreamPair> copyOfLinks() {
    return new TreeMap<>(links);
  }

  void onEnded(StreamEnd end) {
    copyOfLinks()
        .forEach(
            (peer, link) -> {
              if (link.begun.remove(end)) {
                link.dialled = link.dialled == end ? null : link.dialled;
                link.accepted = link.accepted == end ? null : link.accepted;
                update(peer, link, "the stream ended");
                dropIfFormerGuest(peer, link);
                if (end.isDialler() && !isOver) {
                  retry(peer);
                }
              }
            });
  }

  /** Stops calling a peer that is not a member, once that peer is no longer connected. */
  private void dropIfFormerGuest(NodeId peer, StreamPair link) {
    if (link.accepted == null && addressing.forgetGuest(peer)) {
      List.copyOf(link.begun).stream().filter(StreamEnd::isDialler).forEach(StreamEnd::close);
    }
  }

  private void update(NodeId peer, StreamPair link, String reason) {
    boolean isBoth = link.dialled != null && link.accepted != null;
    if (isOver || receiver == null || isBoth == link.isConnected) {
      return;
    }
    link.isConnected = isBoth;
    if (isBoth) {
      receiver.connected(peer);
    } else {
      receiver.disconnected(peer, reason);
    }
  }

  void onMessage(NodeId from, Message message) {
    if (isOver || receiver == null) {
      return;
    }
    long before = resumes;
    boolean hasRoom = receiver.receive(from, message);
    if (!hasRoom && resumes == before) {
      hold(true);
    }
  }

  /** Counts data that is not a frame, as the checksum shows. */
  void onMalformed() {
    network.onMalformed();
  }

  void onRefused(Refusal refusal) {
    network.onRefused(refusal.reason());
  }

  private void hold(boolean isHeld) {
    isPaused = isHeld;
    links.values().forEach(link -> List.copyOf(link.begun).forEach(end -> end.hold(isHeld)));
  }

  @Override
  public void send(NodeId to, Message message) {
    StreamPair link = links.get(to);
    StreamEnd dialled = link == null ? null : link.dialled;
    if (!isOver && dialled != null && dialled.isOpen()) {
      dialled.send(new Frame.MessageFrame(message));
    }
  }

  @Override
  public void flush() {
    // Data is sent at once, or as soon as earlier data has arrived.
  }

  @Override
  public void resume() {
    resumes++;
    if (isPaused) {
      hold(false);
    }
  }

  @Override
  public void close() {
    isOver = true;
    addressing.close(this);
    links.values().forEach(link -> List.copyOf(link.begun).forEach(StreamEnd::close));
  }

  /** Ends all streams because the process has died. */
  void die() {
    isOver = true;
    links.values().forEach(link -> List.copyOf(link.begun).forEach(StreamEnd::abort));
  }
}
