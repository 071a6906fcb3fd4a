package io.github.multipaxos.spring.boot;

import io.github.multipaxos.text.TextFile;
import java.io.IOException;
import java.util.Collection;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.origin.OriginLookup;
import org.springframework.boot.origin.TextResourceOrigin;
import org.springframework.core.env.ConfigurableEnvironment;
import org.springframework.core.env.PropertySource;

/**
 * Turns the values of one setting back into text, and reports those that YAML has changed: it reads
 * {@code 010} as 8, {@code 1.10} as 1.1 and {@code no} as false.
 *
 * @param setting the name of the setting
 * @param isText whether every character counts, or only the number or switch that they mean
 */
record YamlScalars(
    ConfigurableEnvironment environment,
    String setting,
    boolean isText,
    Consumer<String> warnings) {

  /** Returns the text of the property to which a placeholder refers; null if there is none. */
  @Nullable String lookUp(String name) {
    for (PropertySource<?> source : environment.getPropertySources()) {
      Object value = source.getProperty(name);
      if (value != null) {
        return text(name, value);
      }
    }
    return null;
  }

  String text(String name, @Nullable Object value) {
    if (value instanceof Collection<?> list) {
      return list.stream().map(it -> text(name, it)).collect(Collectors.joining(","));
    }
    String text = Objects.toString(value, "");
    if (value instanceof Number || value instanceof Boolean) {
      String written = written(name, value).orElse(text);
      boolean isOtherBase = written.matches("[-+]?0_*[1-9][0-9_]+|0+[1-9][0-9]+|.*:.*");
      if (!written.equals(text) && (isText || isOtherBase)) {
        if (setting.matches("(?i).*password")) {
          throw new IllegalArgumentException(
              "YAML changes the value of %s into another number or a switch; put %s in quotes. Clients that send what YAML made of it then need the password as it is written"
                  .formatted(setting, name.equals(setting) ? "it" : name));
        }
        // No refusal: a node that has run with this value has stored it.
        warnings.accept(
            "YAML changes the value of %s into '%s'; write that in quotes to keep it, or before the first start quote what you mean"
                .formatted(name, text));
      }
    }
    return text;
  }

  /** Returns the word in the file from which a value comes. */
  private Optional<String> written(String name, Object value) {
    for (PropertySource<?> source : environment.getPropertySources()) {
      if (value.equals(source.getProperty(name))
          && OriginLookup.getOrigin(source, name) instanceof TextResourceOrigin origin) {
        return wordAt(origin);
      }
    }
    return Optional.empty();
  }

  private static Optional<String> wordAt(TextResourceOrigin origin) {
    var file = origin.getResource();
    var at = origin.getLocation();
    if (file == null || at == null) {
      return Optional.empty();
    }
    try {
      return TextFile.decode(file.getContentAsByteArray())
          .lines()
          .skip(at.getLine())
          .findFirst()
          .filter(line -> line.length() > at.getColumn())
          .map(
              line ->
                  line.substring(at.getColumn()).replaceAll("^([&!]\\S+\\s+)+|[\\s,\\]}].*", ""));
    } catch (IOException e) {
      return Optional.empty(); // the file has gone since Spring read it
    }
  }
}
