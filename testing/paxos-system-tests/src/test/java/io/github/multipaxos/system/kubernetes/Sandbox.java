package io.github.multipaxos.system.kubernetes;

import static io.github.multipaxos.system.kubernetes.ControlPlane.objects;
import static io.github.multipaxos.system.kubernetes.ControlPlane.text;

import io.github.multipaxos.testkit.process.Child;
import io.github.multipaxos.testkit.process.Site;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.json.JSONObject;

/**
 * Starts the commands of one pod as processes. In place of namespaces, it rewrites their arguments
 * and variables: a mount path becomes a directory, 0.0.0.0 the pod's loopback address, and a port a
 * free one. Names come only from a hosts file. Thread-safe.
 */
final class Sandbox {

  private static final Pattern PATH = Pattern.compile("(?<=^|[=@ ])/[a-z][\\w/.-]*");
  private static final Pattern REFERENCE = Pattern.compile("\\$\\((\\w+)\\)");

  private final Site site;
  private final Volumes volumes;
  private final JSONObject pod;
  private final String address;
  private final Path home;
  private final Map<String, Path> directories = new HashMap<>();

  Sandbox(Site site, Volumes volumes, JSONObject pod, String address) throws IOException {
    this.site = site;
    this.volumes = volumes;
    this.pod = pod;
    this.address = address;
    home = Files.createDirectory(site.directory().resolve(address));
    Files.createFile(log());
    for (JSONObject volume : objects(pod, "/spec/volumes")) {
      directories.put(volume.getString("name"), volumes.directoryOf(volume, home));
    }
  }

  String address() {
    return address;
  }

  Path hosts() {
    return home.resolve("hosts");
  }

  Path log() {
    return home.resolve("log");
  }

  /** Starts a container, whose output goes to the log. */
  Child start(JSONObject container) throws IOException {
    List<String> command = new ArrayList<>(Images.words(container.optJSONArray("command")));
    List<String> first =
        command.isEmpty() ? Images.entrypoint(container.getString("image")) : List.of();
    command.addAll(Images.words(container.optJSONArray("args")));
    return start(container, first, command, log());
  }

  /** Starts another command in a container. */
  Child exec(JSONObject container, List<String> command) throws IOException {
    return start(container, List.of(), command, Files.createTempFile(home, "exec", ".log"));
  }

  private Child start(JSONObject container, List<String> first, List<String> rest, Path output)
      throws IOException {
    Map<String, Path> mounts = mounts(container);
    Map<String, String> variables = variables(container, mounts);
    List<String> words = new ArrayList<>(first);
    for (String word : rest) {
      words.add(local(expand(word, variables), mounts));
    }
    List<String> options =
        List.of(
            "-Djdk.net.hosts.file=" + hosts(),
            "-Djava.io.tmpdir=" + mounts.getOrDefault("/tmp", home));
    ProcessBuilder builder =
        new ProcessBuilder(Images.local(words, options))
            .directory(home.toFile())
            .redirectErrorStream(true)
            .redirectOutput(ProcessBuilder.Redirect.appendTo(output.toFile()));
    Programs.isolate(builder, variables);
    return site.own(() -> Child.start(builder), Child::close);
  }

  private Map<String, Path> mounts(JSONObject container) throws IOException {
    Map<String, Path> mounts = new HashMap<>();
    for (JSONObject mount : objects(container, "/volumeMounts")) {
      Path directory = directories.get(mount.getString("name")).resolve(text(mount, "/subPath"));
      mounts.put(mount.getString("mountPath"), Files.createDirectories(directory));
    }
    return mounts;
  }

  private Map<String, String> variables(JSONObject container, Map<String, Path> mounts) {
    Map<String, String> variables = Images.variables(container.getString("image"));
    variables.put("PAXOS_LISTEN", address); // the default is every interface
    variables.put("PAXOS_HANDSHAKE_TIMEOUT", "30s"); // all pods share the cores of one machine
    variables.put("PAXOS_ENDPOINT", address + ":" + Ports.free(8081)); // for localhost:8081
    for (JSONObject variable : objects(container, "/env")) {
      String value = local(expand(text(variable, "/value"), variables), mounts);
      if (variable.optQuery("/valueFrom/secretKeyRef") instanceof JSONObject secret) {
        value = volumes.secret(secret.getString("name"), secret.getString("key"));
      } else if (variable.optQuery("/valueFrom/fieldRef/fieldPath") instanceof String field) {
        value = text(pod, "/" + field.replace('.', '/'));
      }
      variables.put(variable.getString("name"), value);
    }
    return variables;
  }

  /** Replaces each {@code $(NAME)} of a variable that is defined so far, as a kubelet does. */
  private static String expand(String text, Map<String, String> variables) {
    return REFERENCE
        .matcher(text)
        .replaceAll(
            it -> Matcher.quoteReplacement(variables.getOrDefault(it.group(1), it.group())));
  }

  private String local(String text, Map<String, Path> mounts) {
    return PATH.matcher(Ports.in(text).replace("0.0.0.0", address))
        .replaceAll(it -> Matcher.quoteReplacement(mounted(it.group(), mounts)));
  }

  private static String mounted(String path, Map<String, Path> mounts) {
    for (Map.Entry<String, Path> mount : mounts.entrySet()) {
      if (Path.of(path).startsWith(mount.getKey())) {
        return mount.getValue() + path.substring(mount.getKey().length());
      }
    }
    if (!path.startsWith("/opt/")) {
      throw new AssertionError(path + " is on no volume of the container");
    }
    return path;
  }
}
