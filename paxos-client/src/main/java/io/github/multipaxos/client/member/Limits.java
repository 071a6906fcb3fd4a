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
    Duration idle) {}
