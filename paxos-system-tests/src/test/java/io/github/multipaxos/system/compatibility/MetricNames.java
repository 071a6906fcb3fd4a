package io.github.multipaxos.system.compatibility;

import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Describes an answer of {@code /metrics} by the names, types and labels of its metrics. */
final class MetricNames {

  private static final Pattern LABEL = Pattern.compile("(\\w+)=\"");

  private MetricNames() {}

  static List<String> of(String scrape) {
    List<String> lines = new ArrayList<>();
    for (String line : scrape.lines().toList()) {
      if (line.startsWith("# TYPE ")) {
        lines.add(line.substring("# TYPE ".length()));
      } else if (!line.startsWith("#")) {
        String name = line.split("[{ ]", 2)[0];
        Matcher label = LABEL.matcher(line);
        while (label.find()) {
          lines.add(name + "{" + label.group(1) + "}");
        }
      }
    }
    return lines;
  }
}
