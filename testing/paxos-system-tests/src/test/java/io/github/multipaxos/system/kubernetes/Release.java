package io.github.multipaxos.system.kubernetes;

import static io.github.multipaxos.system.kubernetes.ControlPlane.objects;
import static io.github.multipaxos.system.kubernetes.ControlPlane.text;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.github.multipaxos.system.kubernetes.Programs.Result;
import io.github.multipaxos.testkit.process.Child;
import io.github.multipaxos.testkit.process.Site;
import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.json.JSONObject;

/** What an operator does with the release kv, in a namespace and on machines of its own. */
final class Release implements AutoCloseable {

  private final String namespace = "shop-" + UUID.randomUUID().toString().substring(0, 6);
  private final String api = "/api/v1/namespaces/" + namespace + "/";
  private final ControlPlane plane;
  private final Site site;
  private final Kubelet kubelet;

  Release(ControlPlane plane, Site site) {
    this.plane = plane;
    this.site = site;
    plane.call(
        "POST",
        "/api/v1/namespaces",
        """
        {"metadata": {"name": "%s", "labels": {"pod-security.kubernetes.io/enforce": "restricted"}}}
        """
            .formatted(namespace));
    Waits.until("the controllers", () -> plane.get(api + "serviceaccounts/default").isPresent());
    kubelet = new Kubelet(plane, site, api);
  }

  Kubelet kubelet() {
    return kubelet;
  }

  String namespace() {
    return namespace;
  }

  Path write(String name, String content) throws IOException {
    return Files.writeString(site.directory().resolve(name), content);
  }

  void addMachines(int count) {
    IntStream.range(0, count).forEach(it -> kubelet.addMachine("zone-" + it % 3));
  }

  /** Runs helm or kubectl in the namespace. */
  Result run(String line, Object... more) {
    System.out.println(Instant.now() + " " + line + " " + List.of(more));
    return plane.programs().run(line.replaceFirst(" ", " --namespace=" + namespace + " "), more);
  }

  Result install(Object... options) {
    return run("helm install kv", withChart(options));
  }

  /** Founds a new cluster with the command in the notes of an installation. */
  void found(String notes) {
    Matcher command = Pattern.compile("kubectl .* exec kv-0 -- (.*)").matcher(notes);
    assertThat(command.find()).as(notes).isTrue();
    permitFounding(command.group(1));
  }

  /** Runs a command in the first pod, once that has asked for the file which founds a cluster. */
  void permitFounding(String command) {
    Waits.until("a pod that waits", () -> text(status(0), "/reasons").contains("new-cluster"));
    try {
      pod(0).exec(command).orFail();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** Installs the chart as it was at an earlier commit. */
  Result installFrom(String commit, String values) throws IOException {
    Path chart = site.directory().resolve(commit + ".tgz");
    ProcessBuilder git =
        new ProcessBuilder(
                "git",
                "archive",
                "--prefix=chart/",
                "-o" + chart,
                commit + ":docs/operations/chart")
            .directory(new File("../.."))
            .redirectErrorStream(true)
            .redirectOutput(site.directory().resolve("git.log").toFile());
    Child child = site.own(() -> Child.start(git), Child::close);
    new Result(child.awaitExit(), child.output()).orFail();
    return run("helm install kv", chart, "--set", values);
  }

  Result upgrade(String values, Object... options) {
    Stream<Object> set = Stream.of("--set", values);
    return run(
        "helm upgrade kv --reuse-values",
        withChart(Stream.concat(set, Stream.of(options)).toArray()));
  }

  /** Applies the plain manifest with another size and image. */
  Result apply(int size, String image, Object... options) {
    return apply(manifest(size, image), options);
  }

  Result apply(String manifest, Object... options) {
    try {
      Stream<Object> file = Stream.of("-f", write("manifest.yml", manifest));
      return run("kubectl apply", Stream.concat(file, Stream.of(options)).toArray());
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  static String manifest(int size, String image) {
    try {
      return Files.readString(Programs.OPERATIONS.resolve("kubernetes.yml"))
          .replace("size: \"3\"", "size: \"" + size + "\"")
          .replace("replicas: 3", "replicas: " + size)
          .replace("kv-server:0.1.0", image);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** Returns a field of an object such as {@code configmap/kv-size}. */
  String get(String object, String path) {
    return run("kubectl get " + object + " -o jsonpath={" + path + "}").orFail();
  }

  /** Waits until the API shows all pods of the set, and exactly these as not ready. */
  void awaitUnready(int count, String... names) {
    Waits.until(
        "the unready pods " + List.of(names),
        () -> {
          List<JSONObject> pods = pods();
          List<String> unready =
              pods.stream()
                  .filter(it -> !Kubelet.isReady(it))
                  .map(it -> text(it, "/metadata/name"))
                  .toList();
          return pods.size() == count
              && pods.stream().allMatch(it -> text(it, "/metadata/deletionTimestamp").isEmpty())
              && unready.equals(List.of(names))
              && statefulSet().getJSONObject("status").optInt("readyReplicas")
                  == count - names.length;
        });
  }

  private JSONObject statefulSet() {
    return plane.get("/apis/apps/v1/namespaces/" + namespace + "/statefulsets/kv").orElseThrow();
  }

  private static Object[] withChart(Object... options) {
    return Stream.concat(Stream.of(Programs.CHART), Stream.of(options)).toArray();
  }

  void uninstall() {
    run("helm uninstall kv").orFail();
    Waits.until("no pods", () -> pods().isEmpty());
  }

  /** Does what the manual says about a claim that is of no more use. */
  void deleteClaims(int... ordinals) {
    List<Pod> old = IntStream.of(ordinals).mapToObj(this::pod).toList();
    Object[] claims = old.stream().map(it -> "data-" + it.name()).toArray();
    run("kubectl delete pvc --wait=false", claims).orFail();
    run("kubectl delete pod --wait=false", old.stream().map(Pod::name).toArray()).orFail();
    for (Pod pod : old) {
      Waits.until("a new pod", () -> pod.isGone() && kubelet.pod(pod.name()).isPresent());
    }
  }

  /** Waits until so many pods are ready and up to date, and no others are left. */
  void awaitPods(int count) {
    Waits.until(
        count + " ready pods",
        () -> {
          JSONObject set = statefulSet();
          return text(set, "/status/observedGeneration").equals(text(set, "/metadata/generation"))
              && Stream.of("replicas", "readyReplicas", "updatedReplicas")
                  .allMatch(it -> text(set, "/status/" + it).equals("" + count))
              && IntStream.range(0, count)
                  .allMatch(it -> find(it).filter(Pod::isReady).isPresent());
        });
  }

  /** Waits for the pods, and until each has them all as its voters, and no others. */
  void awaitVoters(int count) {
    awaitPods(count);
    for (int ordinal = 0; ordinal < count; ordinal++) {
      int asked = ordinal;
      Waits.until(
          count + " voters in the view of kv-" + ordinal,
          () -> {
            List<JSONObject> members = objects(status(asked), "/members");
            return members.size() == count
                && members.stream()
                    .allMatch(it -> it.get("kind").equals("voter") && it.getBoolean("connected"));
          });
    }
  }

  /** Returns the status page of a pod; an empty object if it does not answer. */
  JSONObject status(int ordinal) {
    String token = "Bearer " + secret("kv-passwords", "status");
    return find(ordinal)
        .map(
            it ->
                Http.call(
                    "GET", it.url("https", "status", "/status"), "", 30, "Authorization", token))
        .filter(Http.Answer::isOk)
        .map(it -> new JSONObject(it.body()))
        .orElseGet(JSONObject::new);
  }

  String secret(String name, String key) {
    return kubelet.volumes().secret(name, key);
  }

  /** Returns the pods as the API has them. */
  List<JSONObject> pods() {
    return plane.list(api + "pods");
  }

  Optional<Pod> find(int ordinal) {
    return kubelet.pod("kv-" + ordinal);
  }

  Pod pod(int ordinal) {
    return find(ordinal).orElseThrow();
  }

  /** Stops everything, and leaves the ends of the pods' logs in the output of the test. */
  @Override
  public void close() throws IOException {
    try (site) {
      kubelet.close();
      for (Pod pod : kubelet.history()) {
        byte[] log = Files.readAllBytes(pod.sandbox().log());
        List<String> lines = new String(log, UTF_8).lines().toList();
        System.out.println("==> " + pod.name() + " at " + pod.sandbox().address());
        lines.stream().skip(Math.max(0, lines.size() - 200)).forEach(System.out::println);
      }
      // The machines of the next test have the same names, and a drain would wait for these pods.
      run("kubectl delete statefulsets --all").orFail();
      Waits.until(
          "no pods",
          () ->
              run("kubectl delete pods --all --force --grace-period=0").code() == 0
                  && pods().isEmpty());
    }
  }
}
