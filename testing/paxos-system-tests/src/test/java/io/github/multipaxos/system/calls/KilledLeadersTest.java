package io.github.multipaxos.system.calls;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.multipaxos.system.calls.Caller.Answer;
import io.github.multipaxos.testkit.process.Wait;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Scripts repeat each top-up with its key on any member, while leaders are killed (rule SV14). */
@Tag("full")
class KilledLeadersTest {
  private static final int KILLS = 6;
  private static final int SCRIPTS = 8;

  private final ExecutorService threads = Executors.newCachedThreadPool();
  private final AtomicInteger credited = new AtomicInteger();
  private final AtomicInteger inDoubt = new AtomicInteger();
  private volatile boolean isEnding;

  private MemberProcesses members;

  @TempDir Path directory;

  @AfterEach
  void stop() {
    threads.shutdownNow();
    members.close();
  }

  /** Returns the number of its top-ups, each of which must have raised the balance by one. */
  private int runScript(String tenant) throws InterruptedException {
    int count = 0;
    while (!isEnding) {
      count++;
      String json = "{'tenant':'" + tenant + "','credit':1}";
      assertThat(untilAnswered("TopUp", json, "Idempotency-Key: " + tenant + ":" + count))
          .isEqualTo("'" + count + "'");
      credited.incrementAndGet();
    }
    return count;
  }

  private String untilAnswered(String name, String json, String... headers)
      throws InterruptedException {
    while (true) {
      try (Caller caller = new Caller(members.port(ThreadLocalRandom.current().nextInt(1, 4)))) {
        inDoubt.incrementAndGet(); // It stays counted if the connection breaks.
        Answer answer = caller.call(name, json, headers);
        if (answer.status() != 504) {
          inDoubt.decrementAndGet();
        }
        if (answer.status() != 503 && answer.status() != 504) {
          return answer.result();
        }
      } catch (IOException e) {
        // The member is dead, so the script tries any other.
      }
      Thread.sleep(20);
    }
  }

  @Test
  void eachTopUpIsCreditedOnce() throws Exception {
    members = new MemberProcesses(Credits.class, directory);
    List<Future<Integer>> scripts = new ArrayList<>();
    for (int script = 0; script < SCRIPTS; script++) {
      String tenant = "t" + script;
      scripts.add(threads.submit(() -> runScript(tenant)));
    }

    for (int kill = 0; kill < KILLS; kill++) {
      members.awaitAllReady();
      int goal = credited.get() + 100;
      Wait.await("further top-ups")
          .until(() -> credited.get() >= goal || scripts.stream().anyMatch(Future::isDone));
      members.restartLeader();
    }
    members.awaitAllReady();
    isEnding = true;

    for (int script = 0; script < SCRIPTS; script++) {
      String count = "'" + scripts.get(script).get() + "'";
      assertThat(untilAnswered("Balance", "{'tenant':'t" + script + "'}")).isEqualTo(count);
    }
    assertThat(inDoubt).as("attempts with an unknown outcome").hasPositiveValue();
    System.out.println(credited + " top-ups, " + inDoubt + " attempts with an unknown outcome");
  }
}
