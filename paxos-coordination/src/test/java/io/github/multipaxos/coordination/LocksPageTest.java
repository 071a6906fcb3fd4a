package io.github.multipaxos.coordination;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import javax.tools.ToolProvider;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class LocksPageTest {

  @Test
  void itsProgramCompiles(@TempDir Path directory) throws IOException {
    String page = Files.readString(Path.of("../docs/use/locks.md"));
    int start = page.indexOf("```java") + "```java".length();
    Path source = directory.resolve("Billing.java");
    Files.writeString(source, page.substring(start, page.indexOf("```", start)));
    ByteArrayOutputStream errors = new ByteArrayOutputStream();

    ToolProvider.getSystemJavaCompiler().run(null, null, errors, "-proc:none", source.toString());

    assertThat(directory.resolve("Billing.class"))
        .as(errors.toString(StandardCharsets.UTF_8))
        .exists();
  }
}
