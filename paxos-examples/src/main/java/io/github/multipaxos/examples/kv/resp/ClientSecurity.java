package io.github.multipaxos.examples.kv.resp;

import io.github.multipaxos.transport.netty.tls.KeyFiles;
import java.util.Optional;

/**
 * How clients are authenticated, and whether their connections are encrypted.
 *
 * @param tls the certificate of the server; empty for plain text
 * @param password the password that clients must send; empty if they need none
 */
public record ClientSecurity(Optional<KeyFiles> tls, Optional<Password> password) {

  /** Plain text without a password. */
  public static final ClientSecurity NONE = new ClientSecurity(Optional.empty(), Optional.empty());
}
