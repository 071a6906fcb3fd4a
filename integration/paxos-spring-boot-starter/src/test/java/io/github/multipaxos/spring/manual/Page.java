package io.github.multipaxos.spring.manual;

import io.github.multipaxos.spring.PaxosAutoConfiguration;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.regex.Pattern;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.env.YamlPropertySourceLoader;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.core.io.ByteArrayResource;

/** A page of the manual, whose snippets a test runs. */
record Page(String path) {

  String block(String language, int index) throws IOException {
    return Pattern.compile("(?s)```" + language + "\\n(.*?)```")
        .matcher(Files.readString(Path.of("../..", path)))
        .results()
        .toList()
        .get(index)
        .group(1);
  }

  /** Returns an application with these YAML files, for which no machine is too slow. */
  static ApplicationContextRunner application(String... files) throws IOException {
    var runner =
        new ApplicationContextRunner()
            .withConfiguration(AutoConfigurations.of(PaxosAutoConfiguration.class))
            .withPropertyValues("paxos.client.ttl=1m", "paxos.client.timeout=1m");
    for (String yaml : files) {
      var file = new ByteArrayResource(yaml.getBytes(StandardCharsets.UTF_8));
      var source = new YamlPropertySourceLoader().load(yaml, file).get(0);
      runner =
          runner.withInitializer(it -> it.getEnvironment().getPropertySources().addLast(source));
    }
    return String.join("", files).contains("servers:")
        ? runner
        : runner.withPropertyValues("paxos.operation-timeout=1m", "paxos.segment-bytes=1m");
  }
}
