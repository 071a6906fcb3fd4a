package io.github.multipaxos.transport.netty.mesh;

import static org.assertj.core.api.Assertions.assertThat;

import java.net.InetAddress;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class ResolverTest {

  private final CountDownLatch answers = new CountDownLatch(1);

  /** The name server of one domain is down: that of the hosts whose names begin with "slow". */
  private InetAddress[] lookUp(String host) {
    if (host.startsWith("slow")) {
      try {
        answers.await();
      } catch (InterruptedException e) {
        Thread.currentThread().interrupt();
      }
    }
    return new InetAddress[] {InetAddress.getLoopbackAddress()};
  }

  @Test
  void mergesEqualLookupsButKeepsNoAnswer() throws Exception {
    try (Resolver resolver = new Resolver("test-resolve", this::lookUp)) {
      CompletableFuture<InetAddress[]> first = resolver.resolve("slow");
      CompletableFuture<InetAddress[]> second = resolver.resolve("slow");
      answers.countDown();

      assertThat(second.get()).isSameAs(first.get());
      assertThat(resolver.resolve("slow").get()).isNotSameAs(first.get());
    }
  }

  /** A node may get more peers than it was started with. */
  @Test
  void findsOnePeerWhileTheNamesOfAnyNumberOfOthersAreStillLookedUp() throws Exception {
    try (Resolver resolver = new Resolver("test-resolve", this::lookUp)) {
      List<CompletableFuture<InetAddress[]>> slow =
          IntStream.range(0, 9).mapToObj(host -> resolver.resolve("slow" + host)).toList();
      CompletableFuture<InetAddress[]> quick = resolver.resolve("quick");

      assertThat(quick.get(30, TimeUnit.SECONDS)).hasSize(1);
      assertThat(slow).noneMatch(CompletableFuture::isDone);
      answers.countDown();
      for (CompletableFuture<InetAddress[]> answer : slow) {
        assertThat(answer.get(30, TimeUnit.SECONDS)).hasSize(1);
      }
    }
  }
}
