package io.github.multipaxos.watch;

import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Flow;

/** Records the signals of a watch, and asks only for what a test tells it to. */
class Recorder implements Flow.Subscriber<Update<String>> {

  static final String COMPLETED = "completed";

  /** The updates, followed by {@link #COMPLETED} or the failure. */
  final List<Object> signals = new CopyOnWriteArrayList<>();

  volatile Flow.Subscription subscription;

  @Override
  public void onSubscribe(Flow.Subscription granted) {
    subscription = granted;
  }

  @Override
  public void onNext(Update<String> update) {
    signals.add(update);
  }

  @Override
  public void onError(Throwable failure) {
    signals.add(failure);
  }

  @Override
  public void onComplete() {
    signals.add(COMPLETED);
  }
}
