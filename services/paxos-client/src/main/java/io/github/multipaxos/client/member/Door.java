package io.github.multipaxos.client.member;

import io.github.multipaxos.client.wire.Protocol;
import java.util.concurrent.atomic.AtomicInteger;

/** One endpoint behind a port: what its connections share. Thread-safe. */
final class Door {

  final String group;
  final Gate<?, ?, ?> gate;
  final Pulse pulse;
  final Load load;

  /** The number of authenticated connections. */
  final AtomicInteger clients = new AtomicInteger();

  Door(Gate<?, ?, ?> gate, Load load, ClientAddresses addresses) {
    this.group = groupOf(gate.endpoint());
    this.gate = gate;
    this.pulse = new Pulse(gate.endpoint().node(), addresses);
    this.load = load;
  }

  static String groupOf(Endpoint<?, ?, ?> endpoint) {
    return endpoint.node().group().orElse(Protocol.MAIN_GROUP);
  }

  String service() {
    return gate.endpoint().service().name();
  }
}
