package io.github.multipaxos.system.kubernetes;

import static io.github.multipaxos.system.compatibility.ExportedApi.locationOf;

import io.github.multipaxos.table.rocksdb.RocksFactory;
import io.github.multipaxos.testkit.process.Jvm;
import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import org.json.JSONArray;
import org.rocksdb.RocksDB;

/** What the images contain, as files of this build. */
final class Images {

  /** The system property that names a file with the class path of the seats service. */
  static final String SEATS = "seats.classPathFile";

  /** An image whose containers are ready without a process. */
  static final String HOLLOW = "hollow";

  private Images() {}

  /** Returns whether the image can be pulled. Its tag does not matter. */
  static boolean exists(String image) {
    return image.matches("(kv-server|seats|" + HOLLOW + "):.*");
  }

  static List<String> entrypoint(String image) throws IOException {
    if (image.startsWith("seats:")) {
      String classPath = Files.readString(Path.of(System.getProperty(SEATS))).strip();
      if (image.equals("seats:disk")) { // the release that has added paxos-tables-rocksdb
        classPath +=
            File.pathSeparator
                + locationOf(RocksFactory.class)
                + File.pathSeparator
                + locationOf(RocksDB.class);
      }
      return List.of("java", "-cp", classPath, "io.github.multipaxos.seats.SeatsApplication");
    }
    return words(new JSONArray(instructions("ENTRYPOINT").get(0)));
  }

  static Map<String, String> variables(String image) {
    Map<String, String> variables = new HashMap<>();
    if (image.startsWith("kv-server:")) {
      for (String assignment : instructions("ENV")) {
        String[] parts = assignment.split("=", 2);
        variables.put(parts[0], parts[1]);
      }
    }
    return variables;
  }

  /** Returns a command of a container as one of this machine. */
  static List<String> local(List<String> command, List<String> jvmOptions) {
    List<String> words = new ArrayList<>(command);
    words.removeIf(it -> it.startsWith("-XX:SharedArchiveFile=/opt/")); // See ImageArchiveIT.
    if (words.get(0).equals("paxos")) {
      words.remove(0);
      words.addAll(0, List.of("java", "-jar", "/opt/paxos.jar"));
    }
    if (words.get(0).equals("java")) {
      words.remove(0);
      words.addAll(0, Jvm.small(192).addAll(jvmOptions).builder().command());
    }
    for (String source : instructions("COPY").get(0).split(" ", -1)) {
      Path file = Path.of("../..", source).toAbsolutePath().normalize();
      words.replaceAll(it -> it.equals("/opt/" + file.getFileName()) ? file.toString() : it);
    }
    return words;
  }

  static List<String> words(JSONArray array) {
    return array == null ? List.of() : array.toList().stream().map(Object::toString).toList();
  }

  private static List<String> instructions(String name) {
    try {
      return Pattern.compile("(?m)^" + name + " (.*)$")
          .matcher(Files.readString(Programs.OPERATIONS.resolve("Containerfile")))
          .results()
          .map(it -> it.group(1))
          .toList();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
