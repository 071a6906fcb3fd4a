package io.github.multipaxos.task;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class SignalTest {

  @Test
  void futuresThatWereOnlyPolledShareOneThread() {
    List<Runnable> threads = new ArrayList<>();
    Signal signal = new Signal(threads::add);
    List<CompletableFuture<Void>> polled = Stream.generate(signal::future).limit(100).toList();
    CompletableFuture<Void> awaited = signal.future().copy();

    signal.give();

    assertThat(threads).hasSize(2);
    threads.forEach(Runnable::run);
    assertThat(polled).allMatch(CompletableFuture::isDone);
    assertThat(awaited).isDone();
  }
}
