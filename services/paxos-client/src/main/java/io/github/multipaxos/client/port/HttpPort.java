package io.github.multipaxos.client.port;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.security.cert.X509Certificate;
import java.util.Optional;
import java.util.function.Supplier;
import javax.net.ssl.SSLContext;
import org.jspecify.annotations.Nullable;

/** The open port for calls over HTTP, which paxos-operations implements (rule SV14). */
public interface HttpPort extends AutoCloseable {

  /** Returns the address on which the port listens. */
  InetSocketAddress address();

  /** Answers the calls in progress, and closes the port. */
  @Override
  void close();

  /** The service that paxos-operations provides. */
  interface Provider {

    /** Opens a port, which asks {@code tls} for the context of each connection. */
    HttpPort open(InetSocketAddress address, Optional<Supplier<SSLContext>> tls, Callers callers)
        throws IOException;
  }

  /** Who may call, and which groups. These are the rules of remote clients. Thread-safe. */
  interface Callers {

    /**
     * Returns the principal of a caller, or throws a refusal with the code {@code DENIED}.
     *
     * @param user the user whose password it is; any other name stands for the default user
     * @param password empty if the caller has sent none
     * @param certificate what TLS has verified, if anything
     */
    String principal(String user, byte[] password, @Nullable X509Certificate certificate);

    /** Returns whether nothing but the loopback address protects the port. */
    boolean isUnprotected();

    /**
     * Returns a group, or throws a refusal with the code {@code NO_GROUP}.
     *
     * @param name empty for the first group
     */
    Group group(String name);
  }

  /** A group that takes calls. */
  interface Group {

    /** Returns its typed requests. */
    CallSource calls();

    /** Throws a refusal with the code {@code DENIED} unless the authorizer allows a request. */
    void authorize(String principal, Object request);
  }
}
