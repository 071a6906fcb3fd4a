import static org.junit.jupiter.api.Assertions.*;
import java.io.*;
import java.net.*;
import java.nio.file.*;
import java.util.concurrent.*;

/** Follows the tutorial, with threads in place of its machines. */
class Tutorial {
  public static void main(String[] args) throws Exception {
    var machines = new ExecutorCompletionService<Object>(Executors.newCachedThreadPool());
    int[] clients = {7101, 7102, 7103};
    int[] status = {8081, 8082, 8083};
    for (int i = 0; i < 3; i++) {
      String[] file = write(i + ".properties", Files.readString(Path.of("server.properties"))
          .replace("id=1", "id=" + (i + 1))
          .replace("1=a:7001,2=b:7001,3=c:7001", "1=127.0.0.1:7001,2=127.0.0.1:7002,3=127.0.0.1:7003")
          .replace("/var/lib/bank", "bank-" + i)
          .replace("0.0.0.0:7101", "127.0.0.1:" + clients[i])
          .replace(":8081", ":" + status[i]));
      machines.submit(() -> { Server.main(file); return file[0]; });
    }
    for (int port : status) {
      while (!isReady(port)) {
        Future<Object> ended = machines.poll(20, TimeUnit.MILLISECONDS);
        if (ended != null) fail("the server of " + ended.get() + " has ended");
      }
    }
    String[] teller = write("local.properties", Files.readString(Path.of("teller.properties"))
        .replace("a:7101,b:7101,c:7101", "127.0.0.1:7101,127.0.0.1:7102,127.0.0.1:7103")
        + "client.ttl=5m\n"); // A pause of the machine must not end the session.
    var printed = new ByteArrayOutputStream();
    System.setOut(new PrintStream(printed, true));

    Teller.main(teller);
    Gateway.main(teller);

    assertTrue(printed.toString().contains("bob has 30"), printed::toString);
    assertEquals("200 5", deposit("7f3a9c", "eve/5"));
    assertEquals("200 5", deposit("7f3a9c", "eve/5"));
    assertEquals("200 10", deposit("d41e07", "eve/5"));
    assertEquals("422 the amount must be positive", deposit("90b2c6", "eve/0"));
  }

  private static String[] write(String file, String text) throws IOException {
    Files.writeString(Path.of(file), text);
    return new String[] {file};
  }

  private static HttpURLConnection open(String place) throws IOException {
    return (HttpURLConnection) URI.create("http://127.0.0.1:" + place).toURL().openConnection(Proxy.NO_PROXY);
  }

  private static String deposit(String key, String path) throws IOException {
    var http = open("8080/deposits/" + path);
    http.setRequestMethod("POST");
    http.setRequestProperty("Idempotency-Key", key);
    int status = http.getResponseCode();
    try (var body = status == 200 ? http.getInputStream() : http.getErrorStream()) {
      return status + " " + new String(body.readAllBytes(), "UTF-8").strip();
    }
  }

  private static boolean isReady(int port) {
    try {
      return open(port + "/ready").getResponseCode() == 200;
    } catch (IOException notListeningYet) {
      return false;
    }
  }
}
