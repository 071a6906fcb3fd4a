package io.github.multipaxos.system.kubernetes;

import static io.github.multipaxos.system.kubernetes.ControlPlane.objects;
import static io.github.multipaxos.system.kubernetes.ControlPlane.text;

import io.github.multipaxos.testkit.process.Site;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Function;
import java.util.function.Predicate;
import org.json.JSONObject;

/** Stands in for the kubelets of all machines, and for the name server, in one namespace. */
final class Kubelet implements AutoCloseable {

  private final ControlPlane plane;
  private final Site site;
  private final String api;
  private final Volumes volumes;
  private final Map<String, Pod> byUid = new HashMap<>();
  private final List<Pod> history = new CopyOnWriteArrayList<>();
  private final List<String> earlyStops = new CopyOnWriteArrayList<>();
  private final Loop loop;
  private volatile Function<String, Duration> lag = viewer -> Duration.ZERO;
  private volatile Predicate<Pod> readiness = pod -> true;
  private int machines;

  Kubelet(ControlPlane plane, Site site, String api) {
    this.plane = plane;
    this.site = site;
    this.api = api;
    this.volumes = new Volumes(plane, api, site.directory());
    this.loop = new Loop("kubelet", 400, this::follow);
  }

  void addMachine(String zone) {
    String machine =
        """
        {"metadata": {"name": "%1$s", "labels": {"kubernetes.io/hostname": "%1$s",
                                                 "topology.kubernetes.io/zone": "%2$s"}},
         "status": {"capacity": {"cpu": "4", "memory": "16Gi", "pods": "20"},
                    "conditions": [{"type": "Ready", "status": "True"}]}}
        """
            .formatted("machine-" + machines++, zone);
    Waits.until("a machine", () -> plane.call("POST", "/api/v1/nodes", machine).isOk());
  }

  /** Sets how much later a pod of some name learns the addresses of new pods. */
  void delayNames(Function<String, Duration> lag) {
    this.lag = lag;
  }

  /** Sets which of the pods without a process are ready. */
  void letBeReady(Predicate<Pod> readiness) {
    this.readiness = readiness;
  }

  Volumes volumes() {
    return volumes;
  }

  /** Returns every pod that has been started, the oldest first. */
  List<Pod> history() {
    return history;
  }

  /** Returns the pod of that name, unless there is none at present. */
  Optional<Pod> pod(String name) {
    loop.check();
    return history.stream().filter(it -> it.name().equals(name) && !it.isGone()).findFirst();
  }

  /** Returns the pods that got their signal while those that stay could not find each other. */
  List<String> earlyStops() {
    return earlyStops;
  }

  private void follow() throws IOException {
    volumes.follow();
    for (JSONObject pod : plane.list(api + "pods")) {
      if (!text(pod, "/spec/nodeName").isEmpty()) {
        tend(pod);
      }
    }
    for (Pod viewer : history) {
      if (!viewer.isGone()) {
        publishNames(viewer.name(), viewer.sandbox());
      }
    }
  }

  private void tend(JSONObject wanted) throws IOException {
    String name = text(wanted, "/metadata/name");
    String uid = text(wanted, "/metadata/uid");
    Pod pod = byUid.get(uid);
    if (!text(wanted, "/metadata/deletionTimestamp").isEmpty()) {
      if (pod == null || pod.isGone()) {
        plane.call(
            "DELETE",
            api + "pods/" + name,
            """
            {"gracePeriodSeconds": 0, "preconditions": {"uid": "%s"}}
            """
                .formatted(uid));
      } else {
        pod.delete();
      }
    } else if (pod == null) {
      Sandbox sandbox = new Sandbox(site, volumes, wanted, "127.1.0." + (history.size() + 1));
      publishNames(name, sandbox);
      byUid.put(uid, new Pod(wanted, sandbox, this::noteStop, it -> readiness.test(it)));
      history.add(byUid.get(uid));
    } else if (pod.isReady() != isReady(wanted)
        || !text(wanted, "/status/phase").equals("Running")) {
      Instant now = Instant.now().truncatedTo(ChronoUnit.SECONDS);
      String status =
          """
          {"metadata": {"uid": "%s"},
           "status": {"phase": "Running",
                      "conditions": [{"type": "Ready", "status": "%s", "lastTransitionTime": "%s"}]}}
          """
              .formatted(uid, pod.isReady() ? "True" : "False", now);
      plane.call("PATCH", api + "pods/" + name + "/status", status);
    }
  }

  static boolean isReady(JSONObject pod) {
    return objects(pod, "/status/conditions").stream()
        .anyMatch(it -> it.get("type").equals("Ready") && it.get("status").equals("True"));
  }

  private void publishNames(String viewer, Sandbox sandbox) throws IOException {
    Map<String, String> addresses = new TreeMap<>();
    for (Pod pod : history) {
      if (isKnown(pod, viewer)) {
        addresses.put(pod.hostNames(), pod.sandbox().address());
      }
    }
    StringBuilder hosts = new StringBuilder("127.0.0.1 localhost\n");
    addresses.forEach((names, address) -> hosts.append(address + " " + names + "\n"));
    Volumes.write(sandbox.hosts(), hosts.toString());
  }

  private boolean isKnown(Pod pod, String viewer) {
    return pod.age().compareTo(lag.apply(viewer)) >= 0;
  }

  private void noteStop(Pod stopped) {
    List<Pod> staying = history.stream().filter(Pod::isReady).toList();
    for (Pod viewer : staying) {
      for (Pod peer : staying) {
        if (!viewer.equals(peer) && !isKnown(peer, viewer.name())) {
          earlyStops.add(
              "%s, before %s had found %s".formatted(stopped.name(), viewer.name(), peer.name()));
        }
      }
    }
  }

  @Override
  public void close() {
    loop.close();
    history.forEach(Pod::close);
    plane.call("DELETE", "/api/v1/nodes", "");
  }
}
