package io.github.multipaxos.client.remote;

import io.github.multipaxos.client.proto.Wire;
import io.github.multipaxos.client.wire.Address;
import java.util.List;
import java.util.function.Supplier;
import javax.net.ssl.SSLContext;
import org.jspecify.annotations.Nullable;

/**
 * How a client connects.
 *
 * @param seeds the addresses that it never forgets
 * @param hello its first frame
 * @param tls null for plain text
 * @param isTrusted whether plain text may leave this machine
 * @param prefersLeader whether it begins with any seed, and looks for a better member
 * @param repeatsQueries whether a quick query whose member is lost goes to another
 * @param patienceNanos how long it stays with a server that sends no ping
 * @param lookup resolves names
 * @param loader the context class loader for the codecs and the TLS of the application
 */
record DialOptions(
    List<Address> seeds,
    Wire.ToServer hello,
    @Nullable Supplier<SSLContext> tls,
    boolean isTrusted,
    boolean prefersLeader,
    boolean repeatsQueries,
    long patienceNanos,
    SharedThreads.Lookup lookup,
    @Nullable ClassLoader loader) {

  /** Leaves out the password. */
  @Override
  public String toString() {
    return seeds.toString();
  }
}
