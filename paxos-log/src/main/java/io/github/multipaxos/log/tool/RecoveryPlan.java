package io.github.multipaxos.log.tool;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/**
 * What a recovery in place has to do once its new logs are written. It is stored, so that a
 * repeated command can complete the recovery without the old logs.
 *
 * @param options the options that a repeated command must have
 * @param retired the name under which each directory keeps its old log
 * @param isWholeHost whether the notes of the host are set aside too
 * @param groups the groups whose logs are exchanged, in that order; main is the directory itself
 */
record RecoveryPlan(String options, String retired, boolean isWholeHost, List<String> groups) {

  private static final List<String> KEYS =
      List.of("format", "options", "retired", "whole-host", "groups");
  private static final String FORMAT = "1";

  String text() {
    List<String> values =
        List.of(FORMAT, options, retired, String.valueOf(isWholeHost), String.join(",", groups));
    StringBuilder text = new StringBuilder();
    for (int i = 0; i < KEYS.size(); i++) {
      text.append(KEYS.get(i)).append('=').append(values.get(i)).append('\n');
    }
    return text.toString();
  }

  static RecoveryPlan in(Path file) throws IOException {
    List<String> lines = Files.readAllLines(file);
    List<String> keys = lines.stream().map(it -> it.replaceFirst("=.*", "")).toList();
    List<String> values = lines.stream().map(it -> it.substring(it.indexOf('=') + 1)).toList();
    if (keys.equals(KEYS) && values.get(0).equals(FORMAT)) {
      List<String> groups = List.of(values.get(4).split(",", -1));
      if (HostDirectory.isName(values.get(2)) && groups.stream().allMatch(HostDirectory::isName)) {
        return new RecoveryPlan(
            InPlaceRecovery.optionsIn(values.get(1)),
            values.get(2),
            Boolean.parseBoolean(values.get(3)),
            groups);
      }
    }
    throw new IOException(
        file
            + " is damaged, or from a later release; repeat the interrupted 'paxos recover' with"
            + " the release that began it");
  }
}
