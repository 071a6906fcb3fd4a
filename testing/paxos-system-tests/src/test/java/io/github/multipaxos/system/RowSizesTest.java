package io.github.multipaxos.system;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.github.multipaxos.Moment;
import io.github.multipaxos.codec.StoredName;
import io.github.multipaxos.replica.Replica;
import io.github.multipaxos.replica.TableMachine;
import io.github.multipaxos.table.Cell;
import io.github.multipaxos.table.Table;
import io.github.multipaxos.table.index.Index;
import io.github.multipaxos.text.Settings;
import io.github.multipaxos.transport.netty.Loopback;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;

/** The bound on a page holds for rows that are much larger when shown than stored (rule SV13). */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class RowSizesTest {
  private static final String JSON = "application/json";
  private static final String TEXT = "text/plain";

  /** The bound of 256 KiB, and room for the row that reaches it. */
  private static final int PAGE = 280_000;

  /** More than any member shows, if each character becomes an escape. */
  private static final int HUGE = 12 << 20;

  record Node(@StoredName("c") List<Node> aComponentWhosePresentNameIsFarLongerThanItsStoredOne) {}

  record State(
      Table<String, String> longKey,
      Table<String, String> hugeKey,
      Table<Integer, String> escapes,
      Table<Integer, Node> nested,
      Table<Integer, String> huge,
      Cell<String> hugeCell) {}

  static final class Machine extends TableMachine<State, String, Long> {
    static final Index<String, Integer> LENGTH = Index.of("length", Integer.class, String::length);

    Machine() {
      declareIndex(State::escapes, LENGTH);
    }

    @Override
    public Long apply(String command, Moment at) {
      Node deep = new Node(List.of());
      for (int i = 0; i < 10; i++) {
        deep = new Node(List.of(deep));
      }
      for (int i = 0; i < 200; i++) {
        state().longKey().put("k" + i, "text");
        state().escapes().put(i, "\0\u200b\"".repeat(300));
        state().nested().put(i, new Node(Collections.nCopies(10, deep)));
      }
      state().longKey().put("z".repeat(20_000), "text");
      state().hugeKey().put("a".repeat(300_000), "text");
      state().hugeKey().put("b", "text");
      state().huge().put(1, "before");
      state().huge().put(2, "\0".repeat(HUGE));
      state().huge().put(3, "after");
      state().hugeCell().set("\0".repeat(HUGE));
      return 0L;
    }
  }

  private final int port = Loopback.freePort();
  private Replica<State, String, Long> replica;

  @BeforeAll
  void start(@TempDir Path data) throws IOException {
    Map<String, Object> settings =
        Map.of(
            "data",
            data,
            "development",
            true,
            "segment-bytes",
            "1m",
            "status.listen",
            "127.0.0.1:" + port);
    replica = Replica.start(new Machine(), Settings.of(settings));
    replica.whenReady().join();
    replica.propose("fill", Duration.ofMinutes(1)).join();
  }

  @AfterAll
  void stop() {
    replica.close();
  }

  private String get(String path, String type) throws IOException {
    try (Socket socket = new Socket(InetAddress.getLoopbackAddress(), port)) {
      String request = "GET /tables/" + path + " HTTP/1.0\r\nAccept: " + type + "\r\n\r\n";
      socket.getOutputStream().write(request.getBytes(UTF_8));
      return new String(socket.getInputStream().readAllBytes(), UTF_8);
    }
  }

  private static String header(String name, String answer) {
    return answer
        .lines()
        .filter(it -> it.startsWith(name + ": "))
        .map(it -> it.substring(name.length() + 2))
        .findFirst()
        .orElse("");
  }

  /** Returns all pages of a scan. */
  private List<String> scan(String path, String type) throws IOException {
    List<String> pages = new ArrayList<>();
    String next = "";
    do {
      String page = get(path + "&after=" + next, type);
      pages.add(page);
      next = header("Paxos-Next", page);
    } while (!next.isEmpty());
    return pages;
  }

  @Test
  void pagesStaySmallInEachFormAndLoseNoRow() throws IOException {
    for (String type : List.of(JSON, TEXT)) {
      for (String rows :
          List.of("longKey/rows?", "escapes/rows?", "escapes/rows?index=length", "nested/rows?")) {
        List<String> pages = scan(rows + "&limit=1000", type);

        assertThat(pages.stream().map(String::length)).as(rows + type).allMatch(it -> it < PAGE);
        assertThat(pages.stream().mapToInt(it -> Integer.parseInt(header("Paxos-Count", it))).sum())
            .isEqualTo(rows.startsWith("longKey") ? 201 : 200);
      }
    }
  }

  @Test
  void aScanShowsTheRowsBeforeOneThatIsTooLargeAndThenNamesIt() throws IOException {
    for (String type : List.of(JSON, TEXT)) {
      List<String> pages = scan("huge/rows?limit=10", type);

      assertThat(pages.stream().map(String::length)).hasSize(2).allMatch(it -> it < PAGE);
      assertThat(pages.get(0)).contains("before");
      assertThat(pages.get(1))
          .startsWith("HTTP/1.1 409")
          .contains("the row 2 of huge is too large", "paxos export");
      assertThat(get("huge/rows?from=3", type)).contains("after");
    }
    assertThat(get("huge/count", JSON)).endsWith("{\"count\":3}");
  }

  @Test
  void aPageThatEndsOnAHugeKeyHasASmallHeaderAndTheNextRequestSaysWhy() throws IOException {
    List<String> pages = scan("hugeKey/rows?limit=10", JSON);

    assertThat(header("Paxos-Next", pages.get(0)).length()).isBetween(1, 100);
    assertThat(pages.get(1)).startsWith("HTTP/1.1 409").contains("so long a key");
  }

  @Test
  void refusesASingleRowThatIsTooLarge() throws IOException {
    for (String row : List.of("huge/row?key=2", "hugeCell/row")) {
      assertThat(get(row, JSON).lines().findFirst().orElseThrow()).startsWith("HTTP/1.1 409");
    }
  }
}
