package io.github.multipaxos.examples.groups;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("full")
class GroupsExampleTest {

  @Test
  void takesALockBesideTwoStateMachinesOnEveryHost() throws IOException {
    ByteArrayOutputStream printed = new ByteArrayOutputStream();

    GroupsExample.run(new PrintStream(printed, true, UTF_8));

    assertThat(printed.toString(UTF_8).lines().map(line -> line.replaceAll(" with token.*", "")))
        .containsExactly(
            "host 1 holds the truck",
            "  north has 5 items",
            "  south has 2 items",
            "host 2 holds the truck",
            "  north has 10 items",
            "  south has 4 items",
            "host 3 holds the truck",
            "  north has 15 items",
            "  south has 6 items");
  }
}
