package io.github.multipaxos.client.member;

import java.time.Duration;

/** The limits of a server, as {@link ClientServer.Builder} describes them. */
record Limits(
    int connections,
    int payloadBytes,
    int requestsEach,
    int requests,
    long bytesEach,
    long bytes,
    int perSecond,
    int watchesEach,
    int watches,
    Duration handshake,
    Duration idle) {

  static final int DEFAULT_REQUESTS_EACH = 256;

  /** Returns how many wide commands a server takes. A lowered limit of connections allows none. */
  int wideCommands() {
    return requestsEach < DEFAULT_REQUESTS_EACH
        ? 0
        : Math.min(WindowOffer.MAX_COMMANDS, requests / 4);
  }
}
