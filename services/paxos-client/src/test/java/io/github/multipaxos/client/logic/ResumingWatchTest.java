package io.github.multipaxos.client.logic;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.multipaxos.Consistency;
import io.github.multipaxos.ErrorCodes;
import io.github.multipaxos.RejectedException;
import io.github.multipaxos.client.RefusedException;
import io.github.multipaxos.watch.Update;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Flow;
import org.junit.jupiter.api.Test;

class ResumingWatchTest extends WithFakeLink {

  private static final String COMPLETED = "completed";

  private final RuntimeException bug = new IllegalStateException("a bug");

  private static class Recorder implements Flow.Subscriber<Update<String>> {
    final List<Object> signals = new ArrayList<>();
    Flow.Subscription subscription;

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

  private Recorder watch(long afterSlot, long demand, Recorder recorder) {
    client.watch("", afterSlot).subscribe(recorder);
    recorder.subscription.request(demand);
    return recorder;
  }

  private Recorder watch(long afterSlot) {
    return watch(afterSlot, Long.MAX_VALUE, new Recorder());
  }

  private static Update<String> events(long slot) {
    return new Update.Events<>(slot, List.of("e" + slot));
  }

  private void loseMember() {
    link.lastStream().subscriber.onError(rejected(ErrorCodes.STOPPED));
  }

  @Test
  void leavesItsMemberWhileTooManyBytesWaitForTheSubscriber() {
    List<Runnable> slow = new ArrayList<>();
    Recorder recorder = new Recorder();
    client.on(slow::add).watch("", 0).subscribe(recorder);
    slow.remove(0).run();
    recorder.subscription.request(Long.MAX_VALUE);
    var first = link.lastStream();

    for (int slot = 1; slot <= 10; slot++) {
      ((Link.Metered) first.subscriber).onBytes(16 << 20);
      first.send(events(slot));
    }
    assertThat(first.isCancelled).isTrue();
    slow.remove(0).run();

    assertThat(recorder.signals).containsExactly(events(1), events(2), events(3));
    assertThat(link.lastStream().afterSlot).isEqualTo(3);
  }

  @Test
  void resumesAfterItsLastSlotWithTheDemandThatIsLeft() {
    Recorder recorder = watch(3, 5, new Recorder());
    var first = link.lastStream();
    first.send(events(4));
    first.send(new Update.Progress<>(7));
    loseMember();
    clock.advance(20);

    assertThat(link.lastStream().afterSlot).isEqualTo(7);
    assertThat(link.lastStream().demand).isEqualTo(3);
    first.send(events(9));
    link.lastStream().send(events(7));
    link.lastStream().send(events(8));
    assertThat(recorder.signals).containsExactly(events(4), new Update.Progress<>(7), events(8));
  }

  @Test
  void resumesAsSoonAsAnotherMemberIsReached() {
    watch(3, 5, new Recorder());
    loseMember();

    link.onReconnect.run();

    assertThat(link.streams).hasSize(2);
    clock.advance(20);
    assertThat(link.streams).hasSize(2);
  }

  @Test
  void asksForNoMoreThanAWindowAheadOfASlowSubscriber() {
    List<Runnable> tasks = new ArrayList<>();
    Recorder recorder = new Recorder();
    client.on(tasks::add).watch("", 0).subscribe(recorder);
    tasks.remove(0).run();
    recorder.subscription.request(Long.MAX_VALUE);
    recorder.subscription.request(Long.MAX_VALUE);

    long slot = 0;
    for (int round = 1; round <= 3; round++) {
      while (link.lastStream().demand > 0 && slot < 1000) {
        link.lastStream().send(events(++slot));
      }
      assertThat(slot - recorder.signals.size()).isBetween(32L, 64L);
      tasks.remove(0).run();
    }
  }

  @Test
  void completesAfterAGapAndSignalsNothingAfterThat() {
    Recorder recorder =
        new Recorder() {
          @Override
          public void onComplete() {
            super.onComplete();
            throw bug;
          }
        };
    watch(0, 5, recorder);
    link.lastStream().send(new Update.Gap<>(9));
    link.lastStream().subscriber.onComplete();
    client.close();

    assertThat(recorder.signals).containsExactly(new Update.Gap<>(9), COMPLETED);
  }

  @Test
  void failsIfNoRetryCanHelp() {
    Recorder denied = watch(0);
    link.lastStream().subscriber.onError(RefusedException.denied("not yours"));
    link.hasOtherMembers = false;
    Recorder stopped = watch(0);
    loseMember();
    Recorder wrong = watch(0, 0, new Recorder());

    assertThat(denied.signals).singleElement().isInstanceOf(RefusedException.class);
    assertThat(stopped.signals).singleElement().isInstanceOf(RejectedException.class);
    assertThat(wrong.signals).singleElement().isInstanceOf(IllegalArgumentException.class);
    assertThat(clock.timers()).isZero();
  }

  @Test
  void endsIfItsSubscriberThrows() {
    Recorder recorder =
        new Recorder() {
          @Override
          public void onNext(Update<String> update) {
            throw bug;
          }
        };
    watch(0, 5, recorder);
    link.lastStream().send(events(1));
    link.lastStream().send(events(2));

    assertThat(recorder.signals).containsExactly(bug);
    assertThat(link.lastStream().isCancelled).isTrue();
  }

  @Test
  void doesNotResumeAfterACancellation() {
    Recorder recorder = watch(0);
    loseMember();
    recorder.subscription.cancel();
    clock.advance(1000);

    assertThat(link.streams).hasSize(1);
    assertThat(recorder.signals).isEmpty();
  }

  @Test
  void failsWhenTheClientCloses() {
    Recorder before = watch(0);
    client.close();

    assertThat(link.lastStream().isCancelled).isTrue();
    assertThat(before.signals).singleElement().isInstanceOf(RejectedException.class);
    assertThat(watch(0).signals).singleElement().isInstanceOf(RejectedException.class);
  }

  @Test
  void keepsReadsFromGoingBackBehindItsEvents() {
    watch(0);
    link.lastStream().send(events(30));
    var read = client.query(Consistency.LOCAL, "q", MINUTE);
    link.lastQuery().answer(29);

    assertThat(read).isNotDone();
  }

  @Test
  void owesAGapInAnotherCluster() {
    Recorder recorder = watch(0, 1, new Recorder());
    link.lastStream().send(events(30));
    loseMember();
    link.onOtherCluster.run();
    clock.advance(1000);
    assertThat(recorder.signals).containsExactly(events(30));

    recorder.subscription.request(1);

    assertThat(recorder.signals).containsExactly(events(30), new Update.Gap<>(0), COMPLETED);
    assertThat(link.streams).hasSize(1);
  }

  @Test
  void getsAGapIfItBeginsWithASlotOfTheFormerCluster() {
    link.onOtherCluster.run();
    var _ = client.query("q");
    link.lastQuery().answer(5);

    assertThat(watch(100).signals).containsExactly(new Update.Gap<>(0), COMPLETED);
    assertThat(watch(5).signals).isEmpty();
  }

  @Test
  void leavesNoSlotOfTheFormerClusterBehindWhenTheClientIsBusy() {
    Recorder busy =
        new Recorder() {
          @Override
          public void onNext(Update<String> update) {
            if (update.slot() == 100) {
              link.lastStream().send(events(101));
              loseMember();
              link.onOtherCluster.run();
            }
          }
        };
    watch(0, 5, busy);
    link.lastStream().send(events(100));

    var read = client.query("q");
    link.lastQuery().answer(5);
    assertThat(read).isCompleted();
  }
}
