package io.github.multipaxos.system.kubernetes;

import io.github.multipaxos.testkit.process.Child;
import io.github.multipaxos.testkit.process.Site;
import io.github.multipaxos.transport.netty.Loopback;
import java.io.IOException;
import java.nio.file.Files;
import java.security.GeneralSecurityException;
import java.security.KeyPairGenerator;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CopyOnWriteArrayList;
import org.json.JSONArray;
import org.json.JSONObject;

/** The real etcd, API server, controllers and scheduler, on 127.0.0.1. Thread-safe. */
final class ControlPlane {

  private final Programs programs;
  private final List<Child> servers = new CopyOnWriteArrayList<>();
  private final String token = UUID.randomUUID().toString();
  private final int port = Loopback.freePort();

  /** Starts the programs, which end with the site. */
  ControlPlane(Site site) throws IOException, GeneralSecurityException {
    programs = new Programs(site);
    Files.writeString(site.directory().resolve("accounts.key"), newKey());
    Files.writeString(site.directory().resolve("tokens"), token + ",admin,admin,system:masters\n");
    Files.writeString(
        site.directory().resolve("kubeconfig"),
        """
        apiVersion: v1
        kind: Config
        current-context: test
        clusters: [{name: test, cluster: {server: "%s", certificate-authority: api/apiserver.crt}}]
        users: [{name: test, user: {token: "%s"}}]
        contexts: [{name: test, context: {cluster: test, user: test}}]
        """
            .formatted(url(), token));
    String etcd = "http://127.0.0.1:" + Loopback.freePort();
    String peer = "http://127.0.0.1:" + Loopback.freePort();
    serve(
        "etcd --data-dir=etcd --unsafe-no-fsync",
        "--listen-client-urls=" + etcd,
        "--advertise-client-urls=" + etcd,
        "--listen-peer-urls=" + peer,
        "--initial-advertise-peer-urls=" + peer,
        "--initial-cluster=default=" + peer);
    serve(
        "kube-apiserver --bind-address=127.0.0.1 --advertise-address=127.0.0.1 --cert-dir=api",
        "--secure-port=" + port,
        "--etcd-servers=" + etcd,
        "--endpoint-reconciler-type=none",
        "--service-cluster-ip-range=10.96.0.0/24", // only numbers, which nothing dials
        "--token-auth-file=tokens",
        "--authorization-mode=RBAC",
        "--disable-admission-plugins=TaintNodesByCondition",
        "--service-account-issuer=" + url(),
        "--service-account-key-file=accounts.key",
        "--service-account-signing-key-file=accounts.key");
    Waits.until("the API server", () -> call("GET", "/readyz", "").isOk());
    String client = " --kubeconfig=kubeconfig --secure-port=0 --leader-elect=false";
    serve("kube-scheduler" + client);
    serve(
        "kube-controller-manager" + client,
        "--controllers=statefulset,disruption,serviceaccount,garbagecollector,pvc-protection,"
            + "persistentvolume-binder",
        "--flex-volume-plugin-dir=plugins", // the default would be created below /usr
        "--pvclaimbinder-sync-period=2s");
  }

  private void serve(String line, Object... more) {
    servers.add(programs.start(line, more));
  }

  private static String newKey() throws GeneralSecurityException {
    KeyPairGenerator generator = KeyPairGenerator.getInstance("RSA");
    generator.initialize(2048);
    byte[] key = generator.generateKeyPair().getPrivate().getEncoded();
    return "-----BEGIN %1$s-----\n%2$s\n-----END %1$s-----\n"
        .formatted("PRIVATE KEY", Base64.getMimeEncoder().encodeToString(key));
  }

  private String url() {
    return "https://127.0.0.1:" + port;
  }

  Programs programs() {
    return programs;
  }

  /** Calls the API. Fails if a program has ended, or the request is malformed. */
  Http.Answer call(String method, String path, String json) {
    for (Child server : servers) {
      if (!server.isAlive()) {
        throw new AssertionError("the control plane has ended: " + server.lastErrors(20));
      }
    }
    String type = method.equals("PATCH") ? "strategic-merge-patch+json" : "json";
    String[] headers = {"Authorization", "Bearer " + token, "Content-Type", "application/" + type};
    Http.Answer answer = Http.call(method, url() + path, json, 60, headers);
    if (answer.status() == 400) {
      throw new AssertionError(method + " " + path + ": " + answer.body());
    }
    return answer;
  }

  /** Returns an object, unless it does not exist. */
  Optional<JSONObject> get(String path) {
    Http.Answer answer = call("GET", path, "");
    for (int attempt = 1; attempt < 5 && answer.status() == 0; attempt++) {
      answer = call("GET", path, "");
    }
    if (!answer.isOk() && answer.status() != 404) {
      throw new AssertionError(path + ": " + answer);
    }
    return answer.isOk() ? Optional.of(new JSONObject(answer.body())) : Optional.empty();
  }

  List<JSONObject> list(String path) {
    return objects(get(path).orElseThrow(), "/items");
  }

  /** Returns the objects of the array that a JSON pointer names; none if it is absent. */
  static List<JSONObject> objects(JSONObject parent, String pointer) {
    List<JSONObject> objects = new ArrayList<>();
    if (parent.optQuery(pointer) instanceof JSONArray array) {
      array.forEach(it -> objects.add((JSONObject) it));
    }
    return objects;
  }

  /** Returns the value that a JSON pointer names; empty if it is absent. */
  static String text(JSONObject parent, String pointer) {
    Object value = parent.optQuery(pointer);
    return value == null ? "" : value.toString();
  }
}
