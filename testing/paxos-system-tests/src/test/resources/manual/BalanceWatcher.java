import io.github.multipaxos.client.Answer;
import io.github.multipaxos.client.CallOptions;
import io.github.multipaxos.client.PaxosClient;
import io.github.multipaxos.watch.Update;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Flow;
import java.util.function.LongConsumer;

/** Shows the balance of an account, and then each new balance. */
record BalanceWatcher(
    PaxosClient<Bank.Request, Object, Bank.Changed> client,
    String account,
    LongConsumer show,
    CompletableFuture<Void> done) {

  /** Reads the balance, and watches the events that follow this read. */
  void start() {
    var query = new Bank.Balance(account);
    var answer = client.call(query, CallOptions.defaults());
    var _ = answer.whenComplete(this::onAnswer);
  }

  private void onAnswer(Answer<Long> answer, Throwable failure) {
    if (failure != null) {
      done.completeExceptionally(failure);
      return;
    }
    show.accept(answer.value());
    client.watch("balance/" + account + "/", answer.slot()).subscribe(new Subscriber());
  }

  private class Subscriber implements Flow.Subscriber<Update<Bank.Changed>> {
    private Flow.Subscription subscription;

    @Override
    public void onSubscribe(Flow.Subscription subscription) {
      this.subscription = subscription;
      var _ = done.whenComplete((nothing, failure) -> subscription.cancel());
      subscription.request(1);
    }

    @Override
    public void onNext(Update<Bank.Changed> update) {
      if (update instanceof Update.Events<Bank.Changed> slot) {
        slot.events().forEach(event -> show.accept(event.balance()));
      }
      subscription.request(1);
    }

    @Override
    public void onComplete() { // A watch completes only after a Gap.
      start();
    }

    @Override
    public void onError(Throwable failure) {
      done.completeExceptionally(failure);
    }
  }
}
