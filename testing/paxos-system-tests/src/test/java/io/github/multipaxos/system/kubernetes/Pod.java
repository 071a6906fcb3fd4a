package io.github.multipaxos.system.kubernetes;

import static io.github.multipaxos.system.kubernetes.ControlPlane.objects;
import static io.github.multipaxos.system.kubernetes.ControlPlane.text;

import io.github.multipaxos.testkit.process.Child;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Predicate;
import org.json.JSONArray;
import org.json.JSONObject;

/**
 * The life of a pod with one container: init containers, probes, restarts with back-off, preStop
 * and the grace period. Thread-safe.
 */
final class Pod implements AutoCloseable {

  private final JSONObject pod;
  private final JSONObject container;
  private final Sandbox sandbox;
  private final Consumer<Pod> beforeSignal;
  private final Predicate<Pod> isReadyIfHollow;
  private final long born = System.nanoTime();
  private final Loop loop;

  // Only the loop uses these.
  private final Map<String, Long> due = new HashMap<>();
  private final Map<String, Integer> failures = new HashMap<>();
  private long nextStart = born;
  private int starts;

  private volatile Child process;
  private volatile boolean isReady;
  private volatile boolean isDeleted;
  private volatile boolean isGone;

  Pod(JSONObject pod, Sandbox sandbox, Consumer<Pod> beforeSignal, Predicate<Pod> isReadyIfHollow) {
    this.pod = pod;
    this.container = objects(pod, "/spec/containers").get(0);
    this.sandbox = sandbox;
    this.beforeSignal = beforeSignal;
    this.isReadyIfHollow = isReadyIfHollow;
    this.loop = new Loop(name(), 200, this::step);
  }

  String name() {
    return text(pod, "/metadata/name");
  }

  /** Returns the names under which the headless service has this pod. */
  String hostNames() {
    String host = text(pod, "/spec/hostname") + "." + text(pod, "/spec/subdomain");
    return host + " " + host + "." + text(pod, "/metadata/namespace") + ".svc";
  }

  String image() {
    return container.getString("image");
  }

  String machine() {
    return text(pod, "/spec/nodeName");
  }

  Sandbox sandbox() {
    return sandbox;
  }

  Duration age() {
    return Duration.ofNanos(System.nanoTime() - born);
  }

  boolean isRunning() {
    Child running = process;
    return running != null && running.isAlive();
  }

  boolean isReady() {
    return isReady && !isDeleted;
  }

  boolean isGone() {
    loop.check();
    return isGone;
  }

  void delete() {
    isDeleted = true;
  }

  InetSocketAddress address(String portName) {
    JSONObject port =
        objects(container, "/ports").stream()
            .filter(it -> it.getString("name").equals(portName))
            .findFirst()
            .orElseThrow();
    return new InetSocketAddress(sandbox.address(), Ports.free(port.getInt("containerPort")));
  }

  String url(String scheme, String portName, String path) {
    return scheme + "://" + sandbox.address() + ":" + address(portName).getPort() + path;
  }

  /** Does what {@code kubectl exec} does. Spaces separate the words. */
  Programs.Result exec(String line) throws IOException {
    Child child = sandbox.exec(container, List.of(line.split(" ")));
    return new Programs.Result(child.awaitExit(), child.output());
  }

  private void step() throws IOException, InterruptedException {
    String image = image();
    if (isDeleted) {
      stop();
      isGone = true;
    } else if (image.startsWith(Images.HOLLOW)) {
      isReady = isReadyIfHollow.test(this);
    } else if (isRunning()) {
      probe();
    } else if (process != null) {
      System.out.println(name() + " has ended with code " + process.awaitExit());
      isReady = false;
      process = null;
      nextStart = after(starts == 1 ? 0 : 10 << Math.min(starts - 2, 5));
    } else if (Images.exists(image) && System.nanoTime() - nextStart >= 0) {
      start();
    }
  }

  private void start() throws IOException {
    if (starts++ == 0) {
      for (JSONObject init : objects(pod, "/spec/initContainers")) {
        Child child = sandbox.start(init);
        new Programs.Result(child.awaitExit(), child.output()).orFail();
      }
    }
    process = sandbox.start(container);
    due.clear();
    failures.clear();
    isReady = !container.has("readinessProbe");
  }

  private void probe() {
    boolean hasStarted =
        !container.has("startupProbe") || failures.getOrDefault("startupProbe", 1) == 0;
    for (String kind :
        hasStarted ? List.of("readinessProbe", "livenessProbe") : List.of("startupProbe")) {
      JSONObject probe = container.optJSONObject(kind);
      if (probe == null || (due.containsKey(kind) && System.nanoTime() - due.get(kind) < 0)) {
        continue;
      }
      due.put(kind, after(probe.getInt("periodSeconds")));
      int failed = passes(probe) ? 0 : failures.getOrDefault(kind, 0) + 1;
      failures.put(kind, failed);
      boolean givesUp = failed >= probe.getInt("failureThreshold");
      if (kind.equals("readinessProbe")) {
        isReady = failed == 0 || (isReady && !givesUp);
      } else if (givesUp) {
        System.out.println(name() + " has failed its " + kind);
        process.kill();
      }
    }
  }

  private boolean passes(JSONObject probe) {
    int seconds = probe.getInt("timeoutSeconds");
    if (probe.opt("httpGet") instanceof JSONObject get) {
      String scheme = get.getString("scheme").equals("HTTPS") ? "https" : "http";
      return Http.call(
              "GET", url(scheme, get.getString("port"), get.getString("path")), "", seconds)
          .isOk();
    }
    try (Socket socket = new Socket()) {
      socket.connect(address(text(probe, "/tcpSocket/port")), seconds * 1000);
      return true;
    } catch (IOException e) {
      return false;
    }
  }

  private void stop() throws IOException, InterruptedException {
    if (!isRunning()) {
      return;
    }
    long end = after(Integer.parseInt(text(pod, "/spec/terminationGracePeriodSeconds")));
    if (container.optQuery("/lifecycle/preStop/exec/command") instanceof JSONArray hook) {
      sandbox.exec(container, Images.words(hook)).awaitExit();
    }
    beforeSignal.accept(this);
    process.process().destroy();
    if (!process.process().waitFor(end - System.nanoTime(), TimeUnit.NANOSECONDS)) {
      throw new AssertionError(name() + " has not stopped within its grace period");
    }
  }

  private static long after(long seconds) {
    return System.nanoTime() + TimeUnit.SECONDS.toNanos(seconds);
  }

  /** Ends the thread. The site kills the processes. */
  @Override
  public void close() {
    loop.close();
  }
}
