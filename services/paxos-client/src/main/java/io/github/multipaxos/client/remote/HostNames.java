package io.github.multipaxos.client.remote;

import io.netty.util.NetUtil;
import java.security.cert.CertificateParsingException;
import java.security.cert.X509Certificate;
import java.util.Arrays;
import java.util.Collection;
import java.util.List;

/**
 * Checks that a certificate names a host. The JDK leaves that to the trust manager, and neither
 * that of the transport nor one of an application need do it.
 */
final class HostNames {

  private static final int DNS = 2;
  private static final int IP = 7;

  private HostNames() {}

  static boolean match(X509Certificate certificate, String host) {
    Collection<List<?>> names;
    try {
      names = certificate.getSubjectAlternativeNames();
    } catch (CertificateParsingException e) {
      return false;
    }
    byte[] address = NetUtil.createByteArrayFromIpAddressString(host);
    return names != null
        && names.stream()
            .anyMatch(
                name ->
                    address == null
                        ? name.get(0).equals(DNS) && matchName(String.valueOf(name.get(1)), host)
                        : name.get(0).equals(IP)
                            && Arrays.equals(
                                address,
                                NetUtil.createByteArrayFromIpAddressString(
                                    String.valueOf(name.get(1)))));
  }

  /** A wildcard stands for the whole first label, of a name with at least three. */
  static boolean matchName(String pattern, String host) {
    String name = relative(host);
    int dot = name.indexOf('.');
    return pattern.startsWith("*.")
        ? dot > 0
            && name.indexOf('.', dot + 1) > 0
            && name.substring(dot).equalsIgnoreCase(pattern.substring(1))
        : name.equalsIgnoreCase(pattern);
  }

  static String relative(String host) {
    return host.endsWith(".") ? host.substring(0, host.length() - 1) : host;
  }
}
