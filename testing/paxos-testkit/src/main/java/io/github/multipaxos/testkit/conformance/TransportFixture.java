package io.github.multipaxos.testkit.conformance;

import io.github.multipaxos.model.Members;
import io.github.multipaxos.spi.Transport;
import java.time.Duration;

/** Provides the transport under test to the conformance checks. Test classes implement it. */
public interface TransportFixture {

  /**
   * Returns {@code count} members with ids from 1, whose addresses are not in use. Called once in
   * each check.
   */
  Members newMembers(int count) throws Exception;

  /**
   * Returns a transport that is not started. All transports of one check must be able to connect to
   * each other.
   */
  Transport newTransport() throws Exception;

  /** Returns how long a check waits for an expected event before it fails: 20 seconds. */
  default Duration timeout() {
    return Duration.ofSeconds(20);
  }

  /**
   * Returns the documented limit of the transport: how many bytes of messages can be buffered
   * between two nodes, including the buffers of the operating system.
   */
  default long maxBufferedBytes() {
    return 128L << 20;
  }

  /**
   * Returns how many bytes of messages from each peer the transport may deliver after {@code
   * receive} has returned false, because it had already read them.
   */
  default long readAheadBytes() {
    return 1L << 20;
  }
}
