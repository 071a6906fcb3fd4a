package io.github.multipaxos.operations;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.github.multipaxos.operations.json.Json;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.WebSocket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** A headless Chromium with one page, controlled over its DevTools protocol. */
final class Browser implements AutoCloseable {

  private static final Pattern ID = Pattern.compile("\"id\":([0-9]+)");
  private static final Pattern VALUE = Pattern.compile("\"value\":\"([^\"]*)\"");
  private static final Pattern TARGET =
      Pattern.compile("\"webSocketDebuggerUrl\": \"([^\"]*/page/[^\"]*)\"");

  private final Process process;
  private final WebSocket socket;
  private final Map<Integer, CompletableFuture<String>> answers;
  private final AtomicInteger ids = new AtomicInteger();

  private Browser(
      Process process, WebSocket socket, Map<Integer, CompletableFuture<String>> answers) {
    this.process = process;
    this.socket = socket;
    this.answers = answers;
  }

  /** Returns the program, if this machine has one. */
  static Optional<Path> program() {
    return Stream.of(System.getenv().getOrDefault("PATH", "").split(":"))
        .flatMap(
            directory ->
                Stream.of("chromium", "chromium-browser", "google-chrome")
                    .map(name -> Path.of(directory, name)))
        .filter(Files::isExecutable)
        .findFirst();
  }

  /** Starts the browser with a profile of its own. */
  static Browser start(Path profile) throws Exception {
    List<String> command = new ArrayList<>(List.of(program().orElseThrow().toString()));
    command.addAll(
        List.of(
            "--headless",
            "--disable-gpu",
            "--disable-quic",
            "--no-first-run",
            "--disable-background-networking",
            "--disable-component-update",
            "--disable-sync",
            "--disable-dev-shm-usage",
            "--remote-debugging-port=0",
            "--user-data-dir=" + profile,
            "about:blank"));
    if (System.getProperty("user.name").equals("root")) {
      command.add(1, "--no-sandbox"); // Chromium refuses to run as root with its sandbox
    }
    Process process =
        new ProcessBuilder(command)
            .redirectErrorStream(true)
            .redirectOutput(profile.resolve("output.txt").toFile())
            .start();
    try {
      Map<Integer, CompletableFuture<String>> answers = new ConcurrentHashMap<>();
      WebSocket socket =
          HttpClient.newHttpClient()
              .newWebSocketBuilder()
              .buildAsync(pageOf(profile, process), new Answers(answers))
              .get(30, TimeUnit.SECONDS);
      return new Browser(process, socket, answers);
    } catch (Exception e) {
      process.destroyForcibly();
      throw e;
    }
  }

  /** Waits until the browser has written its port, and returns the address of its first page. */
  private static URI pageOf(Path profile, Process process) throws Exception {
    Path port = profile.resolve("DevToolsActivePort");
    while (!Files.exists(port) || Files.readAllLines(port).size() < 2) {
      if (!process.isAlive()) {
        throw new IOException(Files.readString(profile.resolve("output.txt")));
      }
      TimeUnit.MILLISECONDS.sleep(50);
    }
    URI list = URI.create("http://127.0.0.1:" + Files.readAllLines(port).get(0) + "/json/list");
    while (true) {
      try (var in = list.toURL().openStream()) {
        Matcher found = TARGET.matcher(new String(in.readAllBytes(), StandardCharsets.UTF_8));
        if (found.find()) {
          return URI.create(found.group(1));
        }
      }
      TimeUnit.MILLISECONDS.sleep(50);
    }
  }

  /** Opens a page as on a screen of that size. */
  void open(URI page, int width, int height, boolean isDark) {
    call(
        "Emulation.setDeviceMetricsOverride",
        Map.of("width", width, "height", height, "deviceScaleFactor", 1, "mobile", width < 600));
    call(
        "Emulation.setEmulatedMedia",
        Map.of(
            "features",
            List.of(Map.of("name", "prefers-color-scheme", "value", isDark ? "dark" : "light"))));
    call("Page.navigate", Map.of("url", page.toString()));
  }

  void saveDownloadsIn(Path directory) {
    call(
        "Browser.setDownloadBehavior",
        Map.of("behavior", "allow", "downloadPath", directory.toString()));
  }

  /** Evaluates a JavaScript expression in the page, and returns its value as text. */
  String evaluate(String expression) {
    String answer =
        call(
            "Runtime.evaluate",
            Map.of(
                "expression",
                "btoa(String.fromCharCode(...new TextEncoder().encode(" + expression + ")))"));
    return new String(Base64.getDecoder().decode(valueIn(answer)), StandardCharsets.UTF_8);
  }

  /** Returns the text of the first element that fits a selector; empty if there is none. */
  String textOf(String selector) {
    return evaluate("document.querySelector(" + Json.of(selector) + ")?.innerText ?? ''");
  }

  void awaitText(String selector, String part) {
    await()
        .atMost(Duration.ofMinutes(1))
        .untilAsserted(() -> assertThat(textOf(selector)).contains(part));
  }

  void click(String selector) {
    evaluate("document.querySelector(" + Json.of(selector) + ").click()");
  }

  /** Moves the focus to an element, and presses the key Enter. */
  void pressEnterOn(String selector) {
    evaluate("document.querySelector(" + Json.of(selector) + ").focus()");
    call(
        "Input.dispatchKeyEvent",
        Map.of("type", "keyDown", "key", "Enter", "windowsVirtualKeyCode", 13, "text", "\r"));
    call("Input.dispatchKeyEvent", Map.of("type", "keyUp", "key", "Enter"));
  }

  /** Loads a page anew, even if only the fragment of its address differs from the present one. */
  void openAnew(URI page, int width, int height, boolean isDark) {
    open(URI.create("about:blank"), width, height, isDark);
    await().until(() -> evaluate("location.href").equals("about:blank"));
    open(page, width, height, isDark);
  }

  /** Reloads the page, and waits until the earlier one has gone. */
  void reload() {
    evaluate("window.isEarlier = true");
    call("Page.reload", Map.of());
    await()
        .ignoreException(AssertionError.class) // The browser refuses a script between two pages.
        .until(() -> evaluate("`${window.isEarlier}`").equals("undefined"));
  }

  /** Saves a picture of the page, if the property {@code screenshots} names a directory. */
  void screenshot(String name) throws IOException {
    String directory = System.getProperty("screenshots");
    if (directory != null) {
      String answer = call("Page.captureScreenshot", Map.of("format", "webp", "quality", 90));
      String data = answer.replaceAll("(?s).*\"data\":\"([^\"]*)\".*", "$1");
      Files.write(Path.of(directory, name + ".webp"), Base64.getDecoder().decode(data));
    }
  }

  private static String valueIn(String answer) {
    Matcher value = VALUE.matcher(answer);
    if (!value.find()) {
      throw new AssertionError("unexpected answer of the browser: " + answer);
    }
    return value.group(1);
  }

  private String call(String method, Map<String, ?> parameters) {
    int id = ids.incrementAndGet();
    CompletableFuture<String> answer = new CompletableFuture<>();
    answers.put(id, answer);
    String call = Json.of(Map.of("id", id, "method", method, "params", parameters));
    return socket
        .sendText(call, true)
        .thenCompose(sent -> answer)
        .orTimeout(60, TimeUnit.SECONDS)
        .join();
  }

  @Override
  public void close() {
    List<ProcessHandle> all = new ArrayList<>(process.descendants().toList());
    all.add(process.toHandle());
    call("Browser.close", Map.of()); // removes the browser's temporary files
    process.onExit().completeOnTimeout(process, 30, TimeUnit.SECONDS).join();
    all.forEach(ProcessHandle::destroyForcibly);
    all.forEach(it -> it.onExit().join());
  }

  /** Passes each answer to the call with its id. */
  private record Answers(Map<Integer, CompletableFuture<String>> pending, StringBuilder text)
      implements WebSocket.Listener {
    Answers(Map<Integer, CompletableFuture<String>> pending) {
      this(pending, new StringBuilder());
    }

    @Override
    public CompletionStage<?> onText(WebSocket from, CharSequence data, boolean isLast) {
      text.append(data);
      if (isLast) {
        Matcher id = ID.matcher(text);
        if (id.find() && pending.containsKey(Integer.valueOf(id.group(1)))) {
          pending.remove(Integer.valueOf(id.group(1))).complete(text.toString());
        }
        text.setLength(0);
      }
      from.request(1);
      return CompletableFuture.completedFuture(null);
    }
  }
}
