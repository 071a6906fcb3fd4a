package io.github.multipaxos.system.reference;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.multipaxos.ErrorCodes;
import io.github.multipaxos.NodeWarning;
import java.io.IOException;
import java.lang.reflect.Field;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Generates the page of codes from the first paragraph of the Javadoc of each constant. */
class CodesReferenceTest {

  private static final Path ALERTS = Page.ROOT.resolve("deploy/alerts.yml");

  /** A Javadoc comment, and the name of the constant that follows it. */
  private static final Pattern CONSTANT =
      Pattern.compile(
          "(?s)/\\*\\*((?:[^*]++|\\*(?!/))*+)\\*/\\s*(?:public static final String )?([A-Z_]+)\\b");

  /** The warnings whose alert watches another series than their own. */
  private static final Map<String, String> SHARED_ALERTS =
      Map.of(
          NodeWarning.SHORTAGE, "PaxosStorageShort",
          NodeWarning.DOWNLOAD_FAILED, "PaxosStorageShort",
          NodeWarning.NOT_JOINED, "PaxosNodeNotReady",
          NodeWarning.TWO_HISTORIES, "PaxosNodeNotReady");

  @Test
  void thePageIsCurrent() throws IOException {
    Page page =
        new Page("codes.md", "Error codes and warnings", "the Javadoc of the constants")
            .add(
                """
                The method `code()` of an exception says why a request has failed. [Errors](../use/errors.md) shows how to
                handle a failure.
                """);

    page.add("## Codes")
        .add(
            """
            After a `RejectedException` or a `RefusedException`, the request has had no effect. After an
            `OutcomeUnknownException`, the command may have been applied, so send it again only if
            [that is safe](../use/errors.md#retry-safely).
            """);
    addCodes(page, textsOf(ErrorCodes.class));

    page.add("## Warnings")
        .add(
            """
            A node shows each `NodeWarning` [in its status](../operate/operations.md#warnings). The link of the alert leads to
            what you should check and do.
            """)
        .table("code", "meaning", "alert");
    String rules = Files.readString(ALERTS);
    textsOf(NodeWarning.class)
        .forEach((code, text) -> page.row(Page.code(code), text, linksTo(alertsOf(code, rules))));

    page.check();
  }

  @Test
  void eachWarningHasAnAlert() throws IOException {
    String rules = Files.readString(ALERTS);

    for (Field code : NodeWarning.class.getFields()) {
      assertThat(alertsOf(code.getName(), rules))
          .as("the alert of %s in %s", code.getName(), ALERTS)
          .hasSize(1);
    }
  }

  private static void addCodes(Page page, Map<String, String> texts) {
    page.table("code", "meaning");
    texts.forEach((code, text) -> page.row(Page.code(code), text));
  }

  private static SortedMap<String, String> textsOf(Class<?> type) throws IOException {
    String file = "paxos-core/src/main/java/%s.java".formatted(type.getName().replace('.', '/'));
    SortedMap<String, String> texts = new TreeMap<>();
    CONSTANT
        .matcher(Files.readString(Page.ROOT.resolve(file)))
        .results()
        .forEach(it -> texts.put(it.group(2), markdownOf(it.group(1))));

    assertThat(texts.keySet())
        .as("the constants of %s that have Javadoc", type)
        .hasSameElementsAs(Stream.of(type.getFields()).map(Field::getName).toList());
    return texts;
  }

  private static String markdownOf(String javadoc) {
    String text =
        javadoc
            .replaceAll("\\s*\n\\s*(\\* ?)?", " ")
            .replaceFirst("(<p>|<ul>| @[a-z]+ ).*", "")
            .replaceAll("\\{@linkplain [^ }]+ ([^}]+)}", "$1")
            .replaceAll("\\{@link (\\w+)#", "{@link $1.")
            .replaceAll("\\{@(?:code |link #?)([^}]+)}", "`$1`")
            .strip();

    assertThat(text).as("Javadoc that this test can turn into Markdown").doesNotContain("{@", "</");
    return text;
  }

  private static List<String> alertsOf(String code, String rules) {
    return Stream.of(rules.split("- alert: ", -1))
        .filter(
            it ->
                SHARED_ALERTS.containsKey(code)
                    ? it.startsWith(SHARED_ALERTS.get(code) + "\n")
                    : it.contains("paxos_warning{code=\"" + code + "\"}"))
        .map(it -> it.substring(0, it.indexOf('\n')))
        .toList();
  }

  private static String linksTo(List<String> alerts) {
    return alerts.stream()
        .map(it -> "[%s](../operate/runbook.md#%s)".formatted(it, it.toLowerCase(Locale.ROOT)))
        .collect(Collectors.joining(", "));
  }
}
