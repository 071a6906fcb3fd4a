package io.github.multipaxos.transport.netty.credentials;

import io.github.multipaxos.transport.netty.tls.ClaimedNode;
import io.netty.util.NetUtil;
import java.security.cert.CertificateParsingException;
import java.security.cert.X509Certificate;
import java.util.Arrays;
import java.util.Collection;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Matches a certificate to a node by its subject alternative names. Ignores the connection's remote
 * address and does no DNS lookups, because neither identifies a node reliably behind proxies or in
 * containers.
 */
public final class CertificateNames {

  public static final String SCHEME = "paxos://";

  private static final int DNS = 2;
  private static final int URI = 6;
  private static final int IP = 7;

  private static final int MAX_CHARS = 300;

  private CertificateNames() {}

  /**
   * Returns whether the certificate belongs to a node. If the certificate contains URIs of the form
   * {@code paxos://CLUSTER/NODE}, one of them must name the claimed cluster and node id. If it has
   * no URI of that form, it must contain the node's host from the member list, as a DNS name
   * without wildcards or as an IP address.
   */
  public static boolean match(X509Certificate certificate, ClaimedNode claimed) {
    List<String> nodes = names(certificate, URI).filter(uri -> uri.startsWith(SCHEME)).toList();
    return nodes.isEmpty()
        ? claimed.host().filter(host -> containsHost(certificate, host)).isPresent()
        : nodes.contains(claimed.uri());
  }

  private static boolean containsHost(X509Certificate certificate, String host) {
    byte[] address = NetUtil.createByteArrayFromIpAddressString(host);
    String relative = host.endsWith(".") ? host.substring(0, host.length() - 1) : host;
    return address == null
        ? names(certificate, DNS)
            .anyMatch(it -> it.equalsIgnoreCase(host) || it.equalsIgnoreCase(relative))
        : names(certificate, IP)
            .map(NetUtil::createByteArrayFromIpAddressString)
            .anyMatch(name -> Arrays.equals(name, address));
  }

  /** Returns the names that {@link #match} compares, truncated for use in error messages. */
  public static String describe(X509Certificate certificate) {
    String names =
        Stream.of(URI, DNS, IP)
            .flatMap(type -> names(certificate, type))
            .collect(Collectors.joining(", "));
    return names.length() <= MAX_CHARS ? names : names.substring(0, MAX_CHARS) + "…";
  }

  private static Stream<String> names(X509Certificate certificate, int type) {
    try {
      Collection<List<?>> names = certificate.getSubjectAlternativeNames();
      return names == null
          ? Stream.empty()
          : names.stream()
              .filter(name -> name.get(0).equals(type))
              .map(name -> String.valueOf(name.get(1)));
    } catch (CertificateParsingException e) {
      return Stream.empty(); // a certificate without readable names belongs to no node
    }
  }
}
