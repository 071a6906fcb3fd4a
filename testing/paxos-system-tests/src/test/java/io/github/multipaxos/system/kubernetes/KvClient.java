package io.github.multipaxos.system.kubernetes;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.BufferedReader;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStreamReader;
import java.net.Socket;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.cert.CertificateFactory;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManagerFactory;

/**
 * Appends numbers to one key. Each reply tells where in the history its number stands. The client
 * keeps the password and the authority that the release had at first.
 */
final class KvClient implements Load.Client {

  private final String password;
  private final SSLContext tls = SSLContext.getInstance("TLS");
  private final AtomicInteger numbers = new AtomicInteger();
  private final Map<Integer, String> byEnd = new ConcurrentHashMap<>();
  private final Map<Thread, Link> links = new ConcurrentHashMap<>();

  private record Link(Pod pod, Socket socket, BufferedReader replies) {

    String send(String command) throws IOException {
      socket.getOutputStream().write((command + "\r\n").getBytes(UTF_8));
      return readLine();
    }

    String readLine() throws IOException {
      String line = replies.readLine();
      if (line == null) {
        throw new IOException("closed");
      }
      return line;
    }
  }

  KvClient(Release release) throws IOException, GeneralSecurityException {
    password = release.secret("kv-passwords", "clients");
    byte[] authority = release.secret("kv-tls", "ca.crt").getBytes(UTF_8);
    KeyStore store = KeyStore.getInstance("PKCS12");
    store.load(null, null);
    CertificateFactory certificates = CertificateFactory.getInstance("X.509");
    store.setCertificateEntry(
        "ca", certificates.generateCertificate(new ByteArrayInputStream(authority)));
    TrustManagerFactory trust = TrustManagerFactory.getInstance("PKIX");
    trust.init(store);
    tls.init(null, trust.getTrustManagers(), null);
  }

  @Override
  public boolean write(Pod pod) {
    String word = "(" + numbers.incrementAndGet() + ")";
    String reply = call(pod, "APPEND history " + word);
    if (reply.startsWith(":")) {
      assertThat(byEnd.put(Integer.parseInt(reply.substring(1)), word))
          .as("another command at the place of %s, which %s has answered", word, pod.name())
          .isNull();
    }
    return reply.startsWith(":");
  }

  @Override
  public boolean verify(Pod pod) {
    Map<Integer, String> expected = Map.copyOf(byEnd);
    String history = call(pod, "GET history");
    if (history.startsWith("-")) {
      return false;
    }
    expected.forEach(
        (end, word) ->
            assertThat(history.startsWith(word, end - word.length()))
                .as("%s has %s before offset %d", pod.name(), word, end)
                .isTrue());
    return true;
  }

  /** Returns the value or the line of the reply; with a minus sign if the command has failed. */
  String call(Pod pod, String command) {
    try {
      Link link = links.get(Thread.currentThread());
      if (link == null || !link.pod().equals(pod)) {
        link = connect(pod);
      }
      String reply = link.send(command);
      return reply.matches("\\$\\d+") ? link.readLine() : reply;
    } catch (IOException e) {
      disconnect();
      return "-" + e;
    }
  }

  private Link connect(Pod pod) throws IOException {
    disconnect();
    Socket socket = tls.getSocketFactory().createSocket();
    socket.setSoTimeout(30_000);
    socket.connect(pod.address("clients"), 30_000);
    var replies = new BufferedReader(new InputStreamReader(socket.getInputStream(), UTF_8));
    Link link = new Link(pod, socket, replies);
    links.put(Thread.currentThread(), link);
    assertThat(link.send("AUTH " + password)).doesNotStartWith("-WRONGPASS");
    return link;
  }

  private void disconnect() {
    Link link = links.remove(Thread.currentThread());
    try {
      if (link != null) {
        link.socket().close();
      }
    } catch (IOException e) {
      // The pod has gone first.
    }
  }
}
