package io.github.multipaxos.client.remote;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.multipaxos.client.wire.Address;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class TurnstileTest {

  @Test
  void admitsTheNextWhenOneLeavesAndHoldsUpNoOtherAddress() {
    Turnstile turnstile = new Turnstile();
    Address busy = new Address("a", 1);
    List<Integer> admitted = new ArrayList<>();
    List<Runnable> tasks =
        IntStream.range(0, 131).<Runnable>mapToObj(i -> () -> admitted.add(i)).toList();

    tasks.forEach(task -> turnstile.enter(busy, task));
    turnstile.enter(new Address("b", 1), () -> admitted.add(-1));
    turnstile.leave(busy, tasks.get(128));
    turnstile.leave(busy, tasks.get(0));

    assertThat(admitted).hasSize(130).endsWith(127, -1, 129);
  }
}
