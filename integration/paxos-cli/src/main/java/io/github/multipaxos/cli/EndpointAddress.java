package io.github.multipaxos.cli;

import io.github.multipaxos.cli.file.FileCommands;
import io.github.multipaxos.cli.file.FileCommands.Failure;
import io.github.multipaxos.model.Member;
import io.github.multipaxos.model.Members;
import io.github.multipaxos.model.NodeId;
import java.net.Inet6Address;
import java.net.InetAddress;
import java.net.URI;
import java.net.UnknownHostException;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Where a status page is: any address that a member may have, or a URL with one.
 *
 * @param scheme {@code http} or {@code https}
 * @param place the host and the port; its id means nothing
 */
record EndpointAddress(String scheme, Member place) {

  /** The user information is dropped unseen, because it may be a password. */
  private static final Pattern URL =
      Pattern.compile("(?s)(?:([A-Za-z]+)://)?(?:.*@)?([^/?#]*)(?:[/?#].*)?");

  /** The names that the HTTP client of the JDK takes, also for TLS. */
  private static final Pattern PLAIN_NAME =
      Pattern.compile(
          "(?i)([a-z0-9]([a-z0-9-]{0,61}[a-z0-9])?\\.){0,126}[a-z]([a-z0-9-]{0,61}[a-z0-9])?");

  /** Parses the value of {@code --endpoint}. */
  static EndpointAddress parse(String text, boolean isEncrypted) throws Failure {
    Matcher url = URL.matcher(text.strip());
    String address = url.matches() ? url.group(2) : "";
    String given = url.matches() ? url.group(1) : null;
    String scheme = given != null ? given.toLowerCase(Locale.ROOT) : isEncrypted ? "https" : "http";
    if (!scheme.equals("http") && !scheme.equals("https")) {
      throw malformed(scheme + "://" + address);
    }
    if (address.matches("[0-9]{1,5}")) { // a port, which the JDK would read as an IP address
      throw malformed(address);
    }
    boolean hasPort = address.contains(":") && !address.endsWith("]");
    String port = hasPort ? "" : scheme.equals("http") ? ":80" : ":443";
    try {
      Members one = Members.parse("1=" + address + port);
      if (one.ids().size() > 1) {
        throw malformed(address);
      }
      return new EndpointAddress(scheme, one.get(NodeId.of(1)).orElseThrow());
    } catch (IllegalArgumentException e) {
      throw malformed(address);
    }
  }

  private static Failure malformed(String address) {
    return new Failure(
        FileCommands.USAGE,
        "--endpoint must look like 10.0.0.4:8081 or [fd00::4]:8081, was '" + address + "'");
  }

  /**
   * Returns the URL of a path. It has the name of the host where possible, for proxies, and
   * otherwise its IP address.
   *
   * @param hasPassword without one, a page in clear text answers only to loopback addresses
   */
  URI resolve(String path, boolean hasPassword) throws UnknownHostException {
    String host = place.host();
    boolean isPlain = PLAIN_NAME.matcher(host).matches();
    if (!isPlain || (!hasPassword && scheme.equals("http") && isLoopback(host))) {
      host = literal(lookUp(host));
    }
    return URI.create(scheme + "://" + host + ":" + place.port() + path);
  }

  private static boolean isLoopback(String host) {
    try {
      return lookUp(host).isLoopbackAddress();
    } catch (UnknownHostException e) {
      return false; // a proxy may know it
    }
  }

  /** A URL writes the zone of an address after {@code %25}, and hosts files have no final dots. */
  private static InetAddress lookUp(String host) throws UnknownHostException {
    try {
      return InetAddress.getAllByName(host)[0];
    } catch (UnknownHostException e) {
      String other = host.replaceFirst("%25(?=.)", "%").replaceFirst("(?i)^(localhost)\\.$", "$1");
      if (other.equals(host)) {
        throw e;
      }
      return lookUp(other);
    }
  }

  private static String literal(InetAddress address) {
    String text = address.getHostAddress();
    if (!(address instanceof Inet6Address six)) {
      return text;
    }
    String zone = six.getScopeId() == 0 ? "" : "%" + six.getScopeId();
    return six.isLoopbackAddress() ? "[::1]" : "[" + text.replaceFirst("%.*", "") + zone + "]";
  }

  @Override
  public String toString() {
    return scheme + "://" + place.address() + "/";
  }
}
