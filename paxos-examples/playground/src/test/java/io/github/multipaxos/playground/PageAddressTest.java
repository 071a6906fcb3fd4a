package io.github.multipaxos.playground;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class PageAddressTest {

  @Test
  void isAnAddressThatABrowserOpens(@TempDir Path directory) {
    assertThat(PageAddress.announcement(directory.resolve("my page")))
        .isEqualTo("The playground is ready. Open " + directory.toUri() + "my%20page/index.html");
  }

  @Test
  void pageLinksTheHomeOfTheLibrary() throws IOException {
    String home = Files.readString(Path.of("../../pom.xml")).split("</?url>", 3)[1];

    assertThat(Path.of("src/main/web/index.html")).content().contains("<a href=\"" + home + "\">");
  }
}
