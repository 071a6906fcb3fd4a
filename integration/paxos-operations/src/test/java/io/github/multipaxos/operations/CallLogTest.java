package io.github.multipaxos.operations;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;

class CallLogTest {

  @Test
  void notesEachKindEveryTenSecondsAndCountsTheRest() {
    List<String> lines = new ArrayList<>();
    AtomicLong millis = new AtomicLong(-5000);
    CallLog log = new CallLog(lines::add, () -> millis.get() * 1_000_000);

    for (int call = 0; call <= 10_000; call++, millis.incrementAndGet()) {
      log.note("main", "TopUp", 200, "a");
    }
    log.note("main", "TopUp", 400, "b");
    log.note("eu", "Clear", 200, "c");

    assertThat(lines)
        .containsExactly(
            "answers a call group=main type=TopUp status=200 client=a omitted=0",
            "answers a call group=main type=TopUp status=200 client=a omitted=9999",
            "answers a call group=main type=TopUp status=400 client=b omitted=0",
            "answers a call group=eu type=Clear status=200 client=c omitted=0");
  }
}
