package io.github.multipaxos.testkit.simulation.wire;

import io.github.multipaxos.model.Member;
import io.github.multipaxos.model.Members;
import io.github.multipaxos.model.NodeId;
import io.github.multipaxos.spi.Transport;
import io.github.multipaxos.transport.netty.handshake.Peer;
import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * A network in which processes are found by their addresses, so that several of them can have the
 * same node id. As with the Netty transport, a process calls the addresses in its member list, and
 * in turn with them those that its peers name in the handshake. It calls a peer that is not a
 * member only while that peer is connected. Not thread-safe.
 */
public final class HostNetwork {

  /** As with the default options of the Netty transport, whose peers retry equally often. */
  private static final Duration REDIAL_TIME = Duration.ofMillis(2500);

  private final StreamNetwork streams;
  private final Map<String, StreamTransport> listening = new HashMap<>();
  private final Map<String, String> redirected = new HashMap<>();

  /** Creates a network without processes, whose streams behave like those of {@code streams}. */
  public HostNetwork(StreamNetwork streams) {
    this.streams = streams;
  }

  /** Returns a transport for a process that listens at the address of {@code self}. */
  public Transport transport(Member self) {
    return new StreamTransport(streams, self.id(), new AddressBook(self.address()));
  }

  /** Disconnects the process at an address, which has ended. */
  public void kill(String address) {
    StreamTransport killed = listening.remove(address);
    if (killed != null) {
      killed.die();
    }
  }

  /** Makes later calls to an address arrive at another one, as a wrong DNS record does. */
  public void redirect(String address, String to) {
    redirected.put(address, to);
  }

  /** Makes later calls to an address arrive there again. */
  public void correct(String address) {
    redirected.remove(address);
  }

  /** Returns where a call to an address arrives. */
  public String resolve(String address) {
    return redirected.getOrDefault(address, address);
  }

  /** The addresses that one process knows. */
  private final class AddressBook implements Addressing {
    private final String own;
    private final Set<NodeId> members = new HashSet<>();
    private final Map<NodeId, String> listed = new HashMap<>();
    private final Map<NodeId, String> advertised = new HashMap<>();
    private final Map<NodeId, Integer> calls = new HashMap<>();

    AddressBook(String own) {
      this.own = own;
    }

    @Override
    public String ownAddress() {
      return own;
    }

    @Override
    public void listen(StreamTransport transport) {
      listening.put(own, transport);
    }

    @Override
    public void close(StreamTransport transport) {
      listening.remove(own, transport);
    }

    @Override
    public @Nullable StreamTransport listener(NodeId peer) {
      String address = listed.get(peer);
      if (address == null) {
        return null;
      }
      boolean isListedNext = calls.merge(peer, 1, Integer::sum) % 2 == 0;
      return listening.get(
          resolve(isListedNext ? address : advertised.getOrDefault(peer, address)));
    }

    @Override
    public Duration redialTime() {
      return REDIAL_TIME;
    }

    @Override
    public void setMembers(Members next) {
      members.clear();
      members.addAll(next.ids());
      next.all().forEach(member -> listed.put(member.id(), member.address()));
    }

    @Override
    public void onAccepted(Peer peer) {
      listed.putIfAbsent(peer.node(), peer.address());
      advertised.put(peer.node(), peer.address());
    }

    @Override
    public boolean forgetGuest(NodeId peer) {
      if (members.contains(peer)) {
        return false;
      }
      advertised.remove(peer);
      return listed.remove(peer) != null;
    }
  }
}
