package io.github.multipaxos.client.remote;

import io.github.multipaxos.client.PaxosClient;
import io.github.multipaxos.watch.Update;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Flow;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;

/** Collects the updates of a watch, and its failure. */
final class Watcher implements Flow.Subscriber<Update<String>> {

  final CompletableFuture<Boolean> end = new CompletableFuture<>();
  private final CompletableFuture<Flow.Subscription> subscription = new CompletableFuture<>();
  private final BlockingQueue<Update<String>> updates = new LinkedBlockingQueue<>();

  static Watcher of(PaxosClient<?, ?, String> client, String prefix, long demand) {
    Watcher watcher = new Watcher();
    client.watch(prefix, 0).subscribe(watcher);
    watcher.subscription().request(demand);
    return watcher;
  }

  Flow.Subscription subscription() {
    return subscription.join();
  }

  /** Returns the next update that is no progress. */
  Update<String> next() throws InterruptedException {
    while (true) {
      Update<String> update =
          Objects.requireNonNull(updates.poll(60, TimeUnit.SECONDS), "no update");
      if (!(update instanceof Update.Progress)) {
        return update;
      }
    }
  }

  List<String> events() throws InterruptedException {
    return ((Update.Events<String>) next()).events();
  }

  @Override
  public void onSubscribe(Flow.Subscription granted) {
    subscription.complete(granted);
  }

  @Override
  public void onNext(Update<String> update) {
    updates.add(update);
  }

  @Override
  public void onError(Throwable failure) {
    end.completeExceptionally(failure);
  }

  @Override
  public void onComplete() {
    end.complete(true);
  }
}
