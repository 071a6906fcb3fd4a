package io.github.multipaxos.transport.netty;

import io.github.multipaxos.text.Secret;
import io.github.multipaxos.transport.netty.credentials.CertificateNames;
import io.github.multipaxos.transport.netty.credentials.PemFiles;
import io.github.multipaxos.transport.netty.tls.ClaimedNode;
import io.github.multipaxos.transport.netty.tls.KeyFiles;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.InstantSource;
import java.util.Objects;
import java.util.Optional;
import java.util.function.BiPredicate;
import java.util.function.Supplier;
import javax.net.ssl.KeyManager;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManager;
import org.jspecify.annotations.Nullable;

/**
 * Encrypts the connections between members with TLS 1.3, and authenticates both ends by their
 * certificates. All members must use TLS, or none. Immutable.
 *
 * <h2>Names in a certificate</h2>
 *
 * <p>When two members connect, each states its id. The other checks the subject alternative names
 * of the certificate, and ignores the address from which the connection comes.
 *
 * <ul>
 *   <li>A URI {@code paxos://CLUSTER/ID} belongs to the member with that id, at any address. Unless
 *       the setting {@code cluster} overrides it, {@code CLUSTER} is the {@code name()} of the
 *       state machine for a {@code Replica}, {@code coordination} for the coordination server, and
 *       {@code default} for {@code kv-server} and for a node or a host that you build yourself.
 *   <li>Without such a URI, a DNS name or an IP address belongs to each member whose address has it
 *       as its host. Outside a fleet, a new member must then join with a member list. If all other
 *       members are replaced while one is down, edit its setting {@code members} to list only
 *       itself and the new members.
 *   <li>Without such a URI, a wildcard such as {@code *.kv.shop.svc} belongs to every host of a
 *       fleet whose {@code fleet.address} matches. Use one only if your CA issues that wildcard to
 *       your fleet alone.
 * </ul>
 *
 * <p>If a member's certificate lists extended key usages, it needs both {@code serverAuth} and
 * {@code clientAuth}. A certificate for the {@code paxos} command needs only {@code clientAuth}.
 *
 * <p>A host needs only one certificate for all its groups, with the id of the host. A node without
 * a host expects a replica's exact id. If your cluster includes such a node, host 1 with the
 * replica 10001 needs both {@code paxos://bank/1} and {@code paxos://bank/10001}.
 *
 * <h2>Files and their renewal</h2>
 *
 * <p>{@link #fromPem} has the formats of {@code tls.cert-file} and {@code tls.key-file}, which are
 * text in UTF-8. {@link #fromKeyStore} has those of {@code tls.key-store}. A member uses changed
 * files for new connections once it has read the same contents twice in a row, and the certificate
 * is valid and still names it.
 *
 * <p>The members replace each open connection once, in the last third of the certificate's
 * lifetime, without losing a message. Neither the expiry of a certificate nor the removal of a CA
 * closes an open connection.
 *
 * <p>If changed files are unusable, the member keeps its old certificate, and logs a warning with
 * the reason. A member whose certificate has expired cannot open new connections, and does not
 * start.
 *
 * <h2>Changing the CA</h2>
 *
 * <p>A certificate cannot be revoked, so change the CA if somebody may have copied a key:
 *
 * <ol>
 *   <li>On every member, append the certificate of the new CA to the file that {@code
 *       tls.ca-cert-file} names. Do the same wherever the {@code paxos} command or Prometheus has a
 *       copy of that file.
 *   <li>Replace the certificate and the key of each member and each operator by ones from the new
 *       CA.
 *   <li>Restart the members one at a time, so that all connections use the new certificates.
 *   <li>Remove the old CA from the file on every member. If a key was stolen, restart the members
 *       again, because open connections stay open.
 * </ol>
 *
 * <p>To change the clients' CA, follow the same steps with the files for {@code serve.tls.*}, and
 * with the files of every client. A client without a certificate of its own reads the CA's file
 * only once, so restart it after the first and after the last step.
 */
public final class Tls {

  private static final Duration RELOAD = Duration.ofSeconds(10);

  private final @Nullable KeyFiles files;
  private final @Nullable Supplier<SSLContext> context;
  private final BiPredicate<X509Certificate, ClaimedNode> names;
  private final Duration reload;
  private final InstantSource clock;

  private Tls(
      @Nullable KeyFiles files,
      @Nullable Supplier<SSLContext> context,
      BiPredicate<X509Certificate, ClaimedNode> names,
      Duration reload,
      InstantSource clock) {
    this.files = files;
    this.context = context;
    this.names = names;
    this.reload = reload;
    this.clock = clock;
  }

  /**
   * Returns settings for certificates in PEM files. The files are read when the node starts, and
   * every 10 seconds after that. Changed files take effect for new connections once they are
   * consistent: the key matches the certificate, and a trusted CA has issued the certificate.
   *
   * @param certificateChain the certificate of this node and intermediate certificates, in any
   *     order. Its subject alternative names must include the URI {@code paxos://CLUSTER/NODE}, or
   *     the host of this node in the member list
   * @param privateKey the key of the certificate, not encrypted: PKCS #8, PKCS #1 or SEC 1. It may
   *     be in the same file
   * @param authorities the certificates of the CAs that issue member certificates
   */
  public static Tls fromPem(Path certificateChain, Path privateKey, Path authorities) {
    return fromFiles(new PemFiles(certificateChain, privateKey, authorities));
  }

  /**
   * Returns settings for a PKCS #12 key store with one private key, which is reloaded as in {@link
   * #fromPem}.
   *
   * @param authorities the certificates of the CAs: a PEM file, or a key store with the same
   *     password, which may be {@code store}
   */
  public static Tls fromKeyStore(Path store, Secret password, Path authorities) {
    return fromFiles(KeyFiles.of(store, store, authorities, password));
  }

  /** Returns settings for files of any format, which are reloaded as in {@link #fromPem}. */
  public static Tls fromFiles(KeyFiles files) {
    return new Tls(
        Objects.requireNonNull(files, "files"),
        null,
        CertificateNames::match,
        RELOAD,
        InstantSource.system());
  }

  /**
   * Returns settings for a context of the application, which must support TLS 1.3. Its trust
   * managers decide which certificates are valid; each peer must still present one that names it.
   * The reported validity is that of the chain in this node's latest handshake, and empty before.
   *
   * @param context is called when the node starts, and every 10 seconds after that. New connections
   *     use its latest result, unchecked
   */
  public static Tls fromContext(Supplier<SSLContext> context) {
    return new Tls(
        null,
        Objects.requireNonNull(context, "context"),
        CertificateNames::match,
        RELOAD,
        InstantSource.system());
  }

  /** Like {@link #fromContext(Supplier)}, with a context that is never replaced. */
  public static Tls fromContext(SSLContext context) {
    Objects.requireNonNull(context, "context");
    return fromContext(() -> context);
  }

  /**
   * Like {@link #fromContext(Supplier)}, with managers of the application. They are asked in each
   * handshake, so they rotate certificates by giving new answers.
   */
  public static Tls fromManagers(KeyManager[] keys, TrustManager[] trust) {
    try {
      SSLContext context = SSLContext.getInstance("TLSv1.3");
      // Given null, the JDK would trust every public authority.
      context.init(
          Objects.requireNonNull(keys, "keys"), Objects.requireNonNull(trust, "trust"), null);
      return fromContext(context);
    } catch (GeneralSecurityException e) {
      throw new IllegalArgumentException("cannot use these managers: " + e.getMessage(), e);
    }
  }

  /** Returns the files with their password; empty if the application supplies a context. */
  public Optional<KeyFiles> keyFiles() {
    return Optional.ofNullable(files);
  }

  /** Returns the context that the application supplies; empty if the credentials are in files. */
  public Optional<Supplier<SSLContext>> context() {
    return Optional.ofNullable(context);
  }

  /** Returns what decides whether a certificate belongs to the node that a peer claims to be. */
  public BiPredicate<X509Certificate, ClaimedNode> names() {
    return names;
  }

  /** Returns how often the files are reloaded. */
  public Duration reload() {
    return reload;
  }

  /** Returns the clock by which connections are replaced before their certificates expire. */
  public InstantSource clock() {
    return clock;
  }

  /** Returns a copy with another {@link #clock}, for a test. */
  public Tls withClock(InstantSource clock) {
    return new Tls(files, context, names, reload, clock);
  }

  /**
   * Returns a copy with another rule for {@link #names}. The event loop calls it, so it must not
   * block.
   */
  public Tls withNames(BiPredicate<X509Certificate, ClaimedNode> names) {
    return new Tls(files, context, names, reload, clock);
  }

  /** Returns a copy of these settings with the given reload interval. */
  public Tls withReload(Duration reload) {
    if (reload.toMillis() < 1) {
      throw new IllegalArgumentException("reload must be at least a millisecond, was " + reload);
    }
    return new Tls(files, context, names, reload, clock);
  }
}
