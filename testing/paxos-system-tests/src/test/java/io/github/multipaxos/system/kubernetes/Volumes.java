package io.github.multipaxos.system.kubernetes;

import static io.github.multipaxos.system.kubernetes.ControlPlane.text;
import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.Base64;
import org.json.JSONObject;

/** Keeps the claims, config maps and secrets of a namespace as directories. */
final class Volumes {

  private final ControlPlane plane;
  private final String api;
  private final Path root;

  Volumes(ControlPlane plane, String api, Path root) {
    this.plane = plane;
    this.api = api;
    this.root = root;
  }

  /** Provisions new claims, and brings the files of config maps up to date. */
  void follow() throws IOException {
    for (JSONObject claim : plane.list(api + "persistentvolumeclaims")) {
      if (text(claim, "/spec/volumeName").isEmpty()) {
        JSONObject it = claim.getJSONObject("metadata");
        String type = text(claim, "/spec/storageClassName");
        String volume =
            """
            {"metadata": {"name": "v%1$s"},
             "spec": {"capacity": {"storage": "1Ti"}, "accessModes": ["ReadWriteOnce"],
                      "hostPath": {"path": "/unused"}, "storageClassName": "%4$s",
                      "claimRef": {"namespace": "%2$s", "name": "%3$s", "uid": "%1$s"}}}
            """
                .formatted(it.get("uid"), it.get("namespace"), it.get("name"), type);
        plane.call("POST", "/api/v1/persistentvolumes", volume);
      }
    }
    for (JSONObject map : plane.list(api + "configmaps")) {
      JSONObject data = map.optJSONObject("data", new JSONObject());
      for (String key : data.keySet()) {
        write(
            root.resolve(text(map, "/metadata/name")).resolve(key), Ports.in(data.getString(key)));
      }
    }
  }

  /** Returns the directory of a volume. A claim that was deleted and made again has a new one. */
  Path directoryOf(JSONObject volume, Path home) throws IOException {
    if (volume.optQuery("/persistentVolumeClaim/claimName") instanceof String name) {
      JSONObject claim = plane.get(api + "persistentvolumeclaims/" + name).orElseThrow();
      Path directory = root.resolve(text(claim, "/metadata/uid"));
      Files.createDirectories(directory.resolve("lost+found"));
      return directory;
    } else if (volume.optQuery("/configMap/name") instanceof String name) {
      follow();
      return root.resolve(name);
    }
    Path directory = home.resolve(volume.getString("name"));
    if (volume.optQuery("/secret/secretName") instanceof String name) {
      for (String key : dataOf(name).keySet()) {
        write(directory.resolve(key), secret(name, key));
      }
    }
    return directory;
  }

  String secret(String name, String key) {
    return new String(Base64.getDecoder().decode(dataOf(name).getString(key)), UTF_8);
  }

  private JSONObject dataOf(String secret) {
    return plane.get(api + "secrets/" + secret).orElseThrow().getJSONObject("data");
  }

  /** Replaces a file in one step, unless it has that content. */
  static void write(Path file, String content) throws IOException {
    if (!Files.exists(file) || !Files.readString(file).equals(content)) {
      Path next = Files.createDirectories(file.getParent()).resolve(".next");
      Files.move(Files.writeString(next, content), file, StandardCopyOption.ATOMIC_MOVE);
    }
  }
}
